package io.rondo.engine.planned.targets;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Checks where a job's outputs and inputs are, before anything is written. An output is published as a whole directory,
 * so outputs cannot be nested, and none may become an input by accident.
 */
public final class OutputLocations {
    private static final int MAX_NAME = 255;

    private OutputLocations() {}

    /**
     * The resolved path of a directory or file.
     *
     * @param store the URI's scheme
     * @param host empty if the URI has none; it then matches any host
     */
    private record Location(String store, String host, List<String> names) {
        static Location of(String uri) {
            int colon = uri.indexOf(':');
            String scheme = uri.substring(0, colon);
            if (scheme.equals("file")) {
                return new Location(
                        scheme, "", names(real(LocalStorage.path(uri)).toString()));
            }
            String rest = uri.substring(colon + 1);
            int path = rest.startsWith("//") ? rest.indexOf('/', 2) : 0;
            // A cluster has one store, whichever address of it the URI has.
            String host = path <= 0 || scheme.equals("rondo") ? "" : rest.substring(2, path);
            return new Location(
                    scheme.equals("s3a") ? "s3" : scheme, host, names(path < 0 ? "" : rest.substring(path)));
        }

        /** Resolves symbolic links in the existing part of the path. */
        private static Path real(Path path) {
            Path whole = path.toAbsolutePath().normalize();
            for (Path there = whole; there != null; there = there.getParent()) {
                try {
                    return there.toRealPath().resolve(there.relativize(whole)).normalize();
                } catch (IOException e) {
                    continue; // it does not exist yet, but a directory above it may
                }
            }
            return whole;
        }

        private static List<String> names(String path) {
            List<String> names = new ArrayList<>();
            for (String name : path.split("/")) {
                if (name.equals("..") && !names.isEmpty()) {
                    names.remove(names.size() - 1);
                } else if (!name.isEmpty() && !name.equals(".") && !name.equals("..")) {
                    names.add(name);
                }
            }
            return names;
        }

        private boolean sameStore(Location other) {
            return store.equals(other.store) && (host.equals(other.host) || host.isEmpty() || other.host.isEmpty());
        }

        boolean contains(Location other) {
            return sameStore(other)
                    && other.names.size() >= names.size()
                    && other.names.subList(0, names.size()).equals(names);
        }

        Location child(String name) {
            List<String> longer = new ArrayList<>(names);
            longer.add(name);
            return new Location(store, host, longer);
        }
    }

    /** Throws if an output is a whole store, has too long a name, or is equal to another output or nested with it. */
    static void requireSeparate(List<String> outputs) {
        List<Location> locations = outputs.stream().map(Location::of).toList();
        for (int i = 0; i < locations.size(); i++) {
            if (locations.get(i).names().isEmpty()) {
                throw RondoException.user(
                        "output-unusable",
                        "The output " + outputs.get(i)
                                + " names no directory. Write a path such as "
                                + (locations.get(i).store().equals("s3")
                                        ? "s3://BUCKET/out."
                                        : locations.get(i).store()
                                                + ":/out; the text after // is the name of a host."));
            }
            for (String name : locations.get(i).names()) {
                if (locations.get(i).store().equals("file")
                        && name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME) {
                    throw RondoException.user(
                            "output-unusable",
                            "The output " + outputs.get(i) + " has a name of more than " + MAX_NAME
                                    + " bytes, which file systems do not allow. Choose a shorter one.");
                }
            }
            for (int j = 0; j < i; j++) {
                if (locations.get(i).contains(locations.get(j))
                        || locations.get(j).contains(locations.get(i))) {
                    throw RondoException.user(
                            "output-nested",
                            "The outputs " + outputs.get(j) + " and " + outputs.get(i)
                                    + " are the same or nested. Give each output its own directory.");
                }
            }
        }
    }

    /**
     * Throws if an output is itself an input, even one without files. It may lie inside an input: the input's files are
     * listed before anything is written, and an unfinished output is hidden.
     */
    static void requireOtherThanInputs(List<PlannedOutput> outputs, List<String> inputs) {
        for (String input : inputs) {
            Location read = Location.of(input);
            for (PlannedOutput output : outputs) {
                Location written = Location.of(output.place());
                if (read.contains(written) && written.contains(read)) {
                    throw RondoException.user(
                            "output-in-input",
                            "The output " + output.place()
                                    + " is also an input. Choose another output, or give --overwrite to replace it.");
                }
            }
        }
    }

    /** Whether one of the inputs is the output or lies in it. */
    static boolean holdsAny(String output, List<String> inputs) {
        return inputs.stream().map(Location::of).anyMatch(Location.of(output)::contains);
    }

    /** Tests whether the file with a URI lies in one of the outputs. For one thread. */
    public static Predicate<String> within(List<PlannedOutput> outputs) {
        Function<String, Optional<PlannedOutput>> around = around(outputs);
        return file -> around.apply(file).isPresent();
    }

    /** Finds the output in which a file lies, among those that may exist. For one thread. */
    private static Function<String, Optional<PlannedOutput>> around(List<PlannedOutput> outputs) {
        List<Map.Entry<PlannedOutput, Location>> locations = outputs.stream()
                .filter(PlannedOutput::mayExist)
                .map(output -> Map.entry(output, Location.of(output.place())))
                .toList();
        if (locations.isEmpty()) {
            return uri -> Optional.empty();
        }
        Map<String, Location> directories = new HashMap<>();
        return uri -> {
            int name = uri.lastIndexOf('/') + 1;
            Location file = directories
                    .computeIfAbsent(uri.substring(0, name), Location::of)
                    .child(uri.substring(name));
            return locations.stream()
                    .filter(location -> location.getValue().contains(file))
                    .map(Map.Entry::getKey)
                    .findFirst();
        };
    }

    /**
     * Throws if a job reads files of its output without asking for them. An input that merely contains the output would
     * read the results of the last run. And an output that merely contains an input may be a mistyped path.
     *
     * @param files those that the job reads, by the number of their input
     * @param paths the URIs that an input names, by its number
     * @param writtenByJob tells whether an output is the result of an earlier job
     */
    static void requireNoInputReplaced(
            List<PlannedOutput> outputs,
            Map<Integer, List<Found>> files,
            IntFunction<List<String>> paths,
            Predicate<PlannedOutput> writtenByJob) {
        Function<String, Optional<PlannedOutput>> around = around(outputs);
        for (Map.Entry<Integer, List<Found>> input : files.entrySet()) {
            Set<PlannedOutput> checked = new HashSet<>();
            for (Found found : input.getValue()) {
                String uri = found.file().uri();
                PlannedOutput output = around.apply(uri).orElse(null);
                if (output != null
                        && checked.add(output)
                        && !isNamed(output, paths.apply(input.getKey()), writtenByJob)) {
                    throw RondoException.user(
                            "output-is-input",
                            "The output " + output.place() + " holds the input " + uri
                                    + ". Choose another output, or an input that leaves it out. If the job is meant to"
                                    + " read its output, name that directory itself as an input.");
                }
            }
        }
    }

    /** Whether an output lies in a directory that stands among an input's files, since it was not listed. */
    static boolean liesInPruned(List<PlannedOutput> outputs, Map<Integer, List<Found>> files) {
        List<Location> written = outputs.stream()
                .filter(output -> !output.isSink())
                .map(output -> Location.of(output.place()))
                .toList();
        return files.values().stream()
                .flatMap(List::stream)
                .filter(found -> found.file().directory())
                .map(found -> Location.of(found.file().uri()))
                .anyMatch(directory -> written.stream().anyMatch(directory::contains));
    }

    private static boolean isNamed(PlannedOutput output, List<String> inputs, Predicate<PlannedOutput> writtenByJob) {
        Location written = Location.of(output.place());
        List<Location> within =
                inputs.stream().map(Location::of).filter(written::contains).toList();
        return within.stream().anyMatch(input -> input.contains(written))
                || !within.isEmpty() && (output.adds() || writtenByJob.test(output));
    }
}
