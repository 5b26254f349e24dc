package io.rondo.engine.planned.targets;

import io.rondo.api.Input;
import io.rondo.api.io.IncrementalSource;
import io.rondo.base.config.SettingKey;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.reject.RejectLines;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipFile;

/** Digests by which a target tells a repeated load from another that reads the same file. They cover no password. */
public final class LoadWork {
    /** Those of the engine's settings that change which rows a file has. */
    private static final Set<String> OF_READING = Set.of(SettingKey.CSV.key(), SettingKey.INPUT_COMPRESSION.key());

    private LoadWork() {}

    /**
     * Stands for the program and its parameters, which choose the rows that it takes from a file. The places that it reads and writes are no
     * parameters.
     */
    static String reader(JobRequest request, JobPlan plan) {
        List<String> parts =
                new ArrayList<>(List.of(request.program().program().getClass().getName()));
        if (request.settings().containsKey(JobPlan.LOAD_PARAMETERS)) {
            parts.add(request.settings().get(JobPlan.LOAD_PARAMETERS));
        } else {
            Set<String> places = places(plan);
            parts.addAll(Passwords.hiddenInArguments(request.arguments()));
            new TreeMap<>(request.settings()).forEach((key, value) -> {
                if (!key.startsWith("rondo.")) {
                    parts.add("--" + key + "=" + Passwords.hiddenInSetting(key, value));
                }
            });
            parts.subList(1, parts.size()).removeIf(word -> isPlace(word.replaceFirst("^--[^=]*=", ""), places));
        }
        return Memo.keyOf(String.join("\n", parts));
    }

    private static boolean isPlace(String word, Set<String> places) {
        String directory = word.endsWith("/") ? word : word + "/";
        return word.startsWith("jdbc:")
                || places.contains(word)
                || (!word.isEmpty() && places.stream().anyMatch(place -> place.startsWith(directory)));
    }

    private static Set<String> places(JobPlan plan) {
        Set<String> places = new TreeSet<>(plan.outputPaths());
        plan.inputs().forEach(input -> {
            places.addAll(input.paths());
            input.files().map(Input::position).ifPresent(places::add);
            if (input.origin() instanceof IncrementalSource<?, ?, ?> source) {
                source.positionPath().ifPresent(places::add);
            }
        });
        plan.outputs()
                .forEach(output ->
                        TrackedSink.of(output.destination()).ifPresent(table -> places.add(table.nameInLedger())));
        places.remove("");
        return places;
    }

    /**
     * Stands for all that a retry shares with its first try, apart from the {@link #reader}: code, side files, outputs and untouched inputs.
     * Rejects may go elsewhere in each try, and a table that remembers the load may have another name by now.
     *
     * @param files of all inputs
     */
    static String work(JobRequest request, JobPlan plan, Collection<Found> files) {
        Set<String> parts = new TreeSet<>();
        Map<String, String> settings = request.settings();
        if (settings.containsKey(JobPlan.LOAD_CODE)) {
            parts.add(settings.get(JobPlan.LOAD_CODE));
        } else {
            parts.add(plan.steps().stream().map(Step::verb).collect(Collectors.joining(" ")));
            request.jars().forEach(jar -> parts.add("jar " + ofJar(jar)));
        }
        OF_READING.forEach(key -> parts.add(key + "=" + settings.getOrDefault(key, "")));
        request.files().forEach(file -> parts.add("side file " + file.getFileName() + " " + ofFile(file)));
        plan.outputs().stream()
                .filter(output -> output.files()
                        .filter(rejects -> rejects.format() instanceof RejectLines)
                        .isEmpty())
                .filter(output -> TrackedSink.of(output.destination())
                        .filter(table -> table.effect() == TrackedSink.Effect.ADDS)
                        .isEmpty())
                .forEach(output -> parts.add("output " + output.destination().name()));
        files.forEach(found -> parts.add("file " + found.file().uri() + " "
                + found.file().length() + " " + found.file().modifiedMillis()));
        return Memo.keyOf(String.join("\n", parts));
    }

    /** A jar that is built again has other times in it, so only the names and checksums of its entries count. */
    public static String entriesOf(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(entry -> entry.getName() + " " + entry.getSize() + " " + entry.getCrc())
                    .sorted()
                    .collect(Collectors.joining("\n"));
        }
    }

    private static String ofJar(Path jar) {
        try {
            return entriesOf(jar);
        } catch (IOException e) {
            return ""; // the submission says what is wrong with it
        }
    }

    private static long ofFile(Path file) {
        CRC32C sum = new CRC32C();
        try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
            in.transferTo(OutputStream.nullOutputStream());
            return sum.getValue();
        } catch (IOException e) {
            return -1; // likewise
        }
    }
}
