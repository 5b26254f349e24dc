package io.rondo.engine.planned.targets;

import io.rondo.api.Input;
import io.rondo.api.Program;
import io.rondo.api.io.IncrementalSource;
import io.rondo.base.config.SettingKey;
import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.engine.planned.analysis.LambdaBody;
import io.rondo.engine.planned.analysis.TaskCode;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.listing.GlobPattern;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.reject.RejectLines;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.invoke.SerializedLambda;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipFile;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Digests by which a target tells a repeated load from another that reads the same file. What may be a secret enters them only through a
 * slow digest. */
public final class LoadWork {
    /** Those of the engine's settings that change which rows a file has. */
    private static final Set<String> OF_READING = Set.of(SettingKey.CSV.key(), SettingKey.INPUT_COMPRESSION.key());

    /** Makes each guess at a secret take some hundredths of a second. */
    private static final int ROUNDS = 100_000;

    private static final int DIGEST_BITS = 256;

    private static final Pattern OPTION = Pattern.compile("--?[\\w-]+");

    private LoadWork() {}

    /**
     * Stands for the program and its parameters, which choose the rows that it takes from a file. The places that it reads and writes are no
     * parameters.
     */
    static String reader(JobRequest request, JobPlan plan) {
        Program program = request.program().program();
        String name = program.getClass().getName();
        if (request.settings().containsKey(JobPlan.LOAD_PARAMETERS)) {
            return Memo.keyOf(name + "\n" + request.settings().get(JobPlan.LOAD_PARAMETERS));
        } else if (program instanceof TaskCode.OfLambda holder) {
            List<String> values = new ArrayList<>();
            List<String> texts = new ArrayList<>();
            addCaptured(holder.lambda(), values, texts);
            return keyOf(
                    values.toString(), withoutPlaces(texts, places(plan))); // no password can be recognised among them
        }
        List<String> words = new ArrayList<>(Passwords.hiddenInArguments(request.arguments()));
        ownSettings(request)
                .forEach((key, value) -> words.add("--" + key + "=" + Passwords.hiddenInSetting(key, value)));
        return Memo.keyOf(name + "\n" + withoutPlaces(words, places(plan)));
    }

    private static Map<String, String> ownSettings(JobRequest request) {
        Map<String, String> own = new TreeMap<>(request.settings());
        own.keySet().removeIf(key -> key.startsWith("rondo."));
        return own;
    }

    /** Returns whether the two lists show all that the value holds. */
    private static boolean addCaptured(Object value, List<String> values, List<String> texts) {
        SerializedLambda lambda = value == null ? null : LambdaBody.serialized(value);
        List<Object> parts = new ArrayList<>();
        if (value instanceof CharSequence || value instanceof Path || value instanceof File) {
            texts.add(value.toString());
        } else if (lambda != null) {
            values.add(lambda.getImplClass() + "." + lambda.getImplMethodName());
            IntStream.range(0, lambda.getCapturedArgCount()).forEach(i -> parts.add(lambda.getCapturedArg(i)));
        } else if (value instanceof List<?> || value instanceof Object[]) {
            parts.addAll(value instanceof List<?> list ? list : Arrays.asList((Object[]) value));
        } else if (value == null || ImmutableTypes.isImmutable(value)) {
            (value instanceof Record ? texts : values).add(String.valueOf(value));
        } else {
            return false;
        }
        return parts.stream().map(part -> addCaptured(part, values, texts)).reduce(true, Boolean::logicalAnd);
    }

    /** An option goes with its place, since it may be repeated for each. */
    private static List<String> withoutPlaces(List<String> words, Set<String> places) {
        List<String> others = new ArrayList<>();
        String before = "";
        for (String word : words) {
            String value = word.replaceFirst("^--[^=]*=", "");
            if (!isPlace(value, places) && !Stream.of(value.split(",", -1)).allMatch(part -> isPlace(part, places))) {
                others.add(word);
            } else if (value.equals(word) && OPTION.matcher(before).matches()) {
                others.remove(others.size() - 1);
            }
            before = others.isEmpty() || !others.get(others.size() - 1).equals(word) ? "" : word;
        }
        return others;
    }

    private static String keyOf(String plain, List<String> secrets) {
        return Memo.keyOf(secrets.isEmpty() ? plain : slowDigest(String.join("\n", secrets), Memo.keyOf(plain)));
    }

    /** What looks like a secret may be a page's token, so it counts; but a quick digest would give a real one away. */
    public static String slowDigest(String secrets, String salt) {
        PBEKeySpec key =
                new PBEKeySpec(secrets.toCharArray(), salt.getBytes(StandardCharsets.UTF_8), ROUNDS, DIGEST_BITS);
        try {
            return HexFormat.of()
                    .formatHex(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                            .generateSecret(key)
                            .getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java cannot digest secrets with PBKDF2", e);
        }
    }

    /** The parameters that the {@link #reader} leaves out, since they may be secrets or cannot be shown. A login's password may change. */
    private static List<String> hiddenParameters(JobRequest request) {
        List<String> arguments = request.arguments();
        if (request.program().program() instanceof TaskCode.OfLambda holder) {
            return addCaptured(holder.lambda(), new ArrayList<>(), new ArrayList<>()) ? List.of() : arguments;
        }
        List<String> hidden = new ArrayList<>();
        List<String> shown = Passwords.hiddenInArguments(arguments);
        for (int i = 0; i < arguments.size(); i++) {
            if (!shown.get(i).equals(arguments.get(i)) && !arguments.get(i).startsWith("jdbc:")) {
                hidden.add(Passwords.withoutLogins(i > 0 ? arguments.get(i - 1) : "", arguments.get(i)));
            }
        }
        ownSettings(request).forEach((key, value) -> {
            if (!Passwords.hiddenInSetting(key, value).equals(value)) {
                hidden.add(Passwords.withoutLogins(key, value));
            }
        });
        return hidden;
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
            input.paths().forEach(path -> places.addAll(GlobPattern.parts(path)));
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
            request.arguments().stream()
                    .filter(OPTION.asMatchPredicate())
                    .forEach(parts::add); // a flag before a path is no part of the reader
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
        return keyOf(
                String.join("\n", parts),
                settings.containsKey(JobPlan.LOAD_CODE) ? List.of() : hiddenParameters(request));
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
