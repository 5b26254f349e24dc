package io.rondo.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells a Java caller which of the {@link JobOptions} stands for an option of {@code bin/submit} that a message advises. */
final class OptionMethods {
    private static final Pattern OPTION = Pattern.compile("(?<= |^)--([a-z]+(?:-[a-z]+)*)");

    private static final Map<String, String> METHODS = Map.of(
            "accept",
            "accept(…)",
            "overwrite",
            "overwrite()",
            "append",
            "mode(SaveMode.APPEND)",
            "overwrite-partitions",
            "mode(SaveMode.OVERWRITE_PARTITIONS)",
            "libjars",
            "jars(…)",
            "files",
            "files(…)",
            "incremental",
            "incremental(…)",
            "run-id",
            "runId(…)");

    /** Each has the setting of its own name. */
    private static final List<String> SETTINGS =
            List.of("rejects", "max-rejects", "reused-id", "changed-files", "min-age", "fail-on-warning", "queue");

    private OptionMethods() {}

    /** The message, with a last line on the options that it names. */
    static String addedTo(String message) {
        List<String> methods = OPTION.matcher(message)
                .results()
                .map(option -> option.group(1))
                .distinct()
                .flatMap(option -> methodOf(option).map(method -> method + " for --" + option).stream())
                .toList();
        return methods.isEmpty() ? message : message + "\nIn Java, call " + String.join(", and ", methods) + ".";
    }

    private static Optional<String> methodOf(String option) {
        return SETTINGS.contains(option)
                ? Optional.of("setting(\"rondo." + option + "\", …)")
                : Optional.ofNullable(METHODS.get(option));
    }
}
