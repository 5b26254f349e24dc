package io.rondo.engine.data.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The mounts that this process sees. Only they show a bind mount, which has the device of its surroundings. */
final class MountTable {
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private final List<Row> rows;

    /** @param point ends with a slash */
    private record Row(String id, String parent, String point) {}

    /** @param text in the format of Linux's {@code /proc/self/mountinfo} */
    MountTable(String text) {
        rows = Pattern.compile("\n")
                .splitAsStream(text)
                .map(line -> line.split(" ", 6))
                .filter(fields -> fields.length == 6)
                .map(fields -> new Row(fields[0], fields[1], withSlash(unescaped(fields[4]))))
                .toList();
    }

    /** Empty if the system does not tell. */
    static Optional<MountTable> read() {
        try {
            byte[] text = Files.readAllBytes(Path.of("/proc/self/mountinfo"));
            return Optional.of(new MountTable(new String(text, StandardCharsets.UTF_8)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The topmost mount point that is a path without links or lies in it. Mounts that others cover do not count. */
    Optional<String> within(String real) {
        String path = withSlash(real);
        Set<String> ids = rows.stream().map(Row::id).collect(Collectors.toSet());
        List<Row> level = rows.stream()
                .filter(row -> !ids.contains(row.parent) || row.parent.equals(row.id))
                .toList();
        while (true) {
            Optional<Row> next = level.stream()
                    .filter(row -> path.startsWith(row.point) || row.point.startsWith(path))
                    .min(Comparator.comparingInt(row -> row.point.length()));
            if (next.isEmpty() || next.get().point.startsWith(path)) {
                return next.map(row -> row.point.replaceFirst("(?s)(.)/$", "$1"));
            }
            String above = next.get().id;
            level = rows.stream()
                    .filter(row -> row.parent.equals(above) && !row.id.equals(above))
                    .toList();
        }
    }

    private static String withSlash(String path) {
        return path.endsWith("/") ? path : path + "/";
    }

    private static String unescaped(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }
}
