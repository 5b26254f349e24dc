package io.rondo.engine.planned.listing;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the files in a {@code _SUCCESS} of Rondo's, which is JSON with a line for each. */
public final class ListedFiles {
    private static final Pattern START =
            Pattern.compile("\\{\n  \"job\": [^\n]*\n  \"submission\": \"?([^\n\"]*)[^\n]*\n  \"files\": \\[");
    private static final Pattern FILE = Pattern.compile(
            "\n    \\{\"name\": \"([^\n]*)\", \"length\": ([0-9]{1,18})(?:, \"crc32c\": \"([0-9a-f]{8})\")?}");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9a-f]{4})|([\"\\\\]))");

    private ListedFiles() {}

    /** A file that another program has written has no checksum. */
    public record Listed(long length, OptionalInt crc) {}

    /** Each file by its path within the output. Empty if another program has written the content. */
    public static Optional<Map<String, Listed>> in(byte[] success) {
        String text = new String(success, StandardCharsets.UTF_8);
        if (!START.matcher(text).lookingAt()) {
            return Optional.empty();
        }
        Map<String, Listed> files = new HashMap<>();
        for (Matcher file = FILE.matcher(text); file.find(); ) {
            OptionalInt crc = file.group(3) == null
                    ? OptionalInt.empty()
                    : OptionalInt.of(HexFormat.fromHexDigits(file.group(3)));
            files.put(unescaped(file.group(1)), new Listed(Long.parseLong(file.group(2)), crc));
        }
        return Optional.of(files);
    }

    /** The id of the submission that has written a {@code _SUCCESS} of Rondo's. */
    public static String submission(byte[] success) {
        Matcher start = START.matcher(new String(success, StandardCharsets.UTF_8));
        return start.lookingAt() ? start.group(1) : "";
    }

    private static String unescaped(String name) {
        return ESCAPE.matcher(name)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) == null
                                ? escape.group(2)
                                : String.valueOf((char) HexFormat.fromHexDigits(escape.group(1)))));
    }
}
