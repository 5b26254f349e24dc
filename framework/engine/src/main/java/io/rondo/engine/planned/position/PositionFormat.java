package io.rondo.engine.planned.position;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.base.checksum.Crc32c;
import io.rondo.engine.planned.io.TrackedSource;
import io.rondo.engine.planned.position.ConsumedFiles.Directory;
import io.rondo.engine.planned.position.ConsumedFiles.Version;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The file of a position: lines of UTF-8 with tabs between their fields. Backslashes, control characters and surrogates
 * are escaped as a backslash, {@code u} and four hexadecimal digits.
 *
 * <pre>
 * rondo-position  VERSION  ID  TIME    (TARGET STATE)…
 * source          OWNER    TEXT        (COLUMN TYPE READ)…
 * files           OWNER    COLUMN…          those that are not read
 * directory       URI      ABSENCES         of the input above
 * file            NAME     LENGTH   STAMP   in the directory above; then perhaps a CHECKSUM
 * crc32c          CHECKSUM                  of all lines before
 * </pre>
 *
 * The positions of 0.4.0 and earlier have no targets and no columns.
 */
public final class PositionFormat {
    /** This many bytes hold the version and the id. */
    public static final int HEAD_BYTES = 256;

    private static final String MAGIC = "rondo-position";
    private static final String VERSION = "1";
    private static final int CHECKSUM_LINE_BYTES = checksumLine(new byte[0], 0).length;
    private static final int ESCAPE_LENGTH = 6;

    private PositionFormat() {}

    /** The bytes are no position that this release can read. The message is a clause. */
    public static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1L;

        Unreadable(String why) {
            super(why);
        }
    }

    public static byte[] encode(Position position) {
        StringBuilder text = new StringBuilder();
        List<String> head =
                new ArrayList<>(List.of(VERSION, position.id(), position.time().toString()));
        position.targets().forEach((target, state) -> head.addAll(List.of(target, state)));
        line(text, MAGIC, head.toArray(String[]::new));
        position.sources().forEach((owner, at) -> {
            List<String> fields = new ArrayList<>(List.of(owner, at));
            for (TrackedSource.Column column : position.columns().getOrDefault(owner, List.of())) {
                fields.addAll(List.of(column.name(), column.type(), Boolean.toString(column.read())));
            }
            line(text, "source", fields.toArray(String[]::new));
        });
        position.files().forEach((owner, files) -> {
            line(
                    text,
                    "files",
                    Stream.concat(Stream.of(owner), files.unreadColumns().stream())
                            .toArray(String[]::new));
            files.directories.forEach((uri, directory) -> {
                line(text, "directory", uri, Integer.toString(directory.absences()));
                directory.files().forEach((name, file) -> {
                    String length = Long.toString(file.length());
                    if (!file.contents().isEmpty()) {
                        line(text, "file", name, length, file.stamp(), file.contents());
                    } else {
                        line(text, "file", name, length, file.stamp());
                    }
                });
            });
        });
        byte[] lines = text.toString().getBytes(UTF_8);
        byte[] all = Arrays.copyOf(lines, lines.length + CHECKSUM_LINE_BYTES);
        System.arraycopy(checksumLine(lines, lines.length), 0, all, lines.length, CHECKSUM_LINE_BYTES);
        return all;
    }

    private static void line(StringBuilder text, String kind, String... fields) {
        text.append(kind);
        for (String field : fields) {
            text.append('\t');
            int plain = 0;
            for (int i = 0; i < field.length(); i++) {
                char c = field.charAt(i);
                if (c < ' ' || c == '\\' || Character.isSurrogate(c)) {
                    text.append(field, plain, i)
                            .append("\\u")
                            .append(HexFormat.of().toHexDigits(c));
                    plain = i + 1;
                }
            }
            text.append(plain == 0 ? field : field.substring(plain));
        }
        text.append('\n');
    }

    private static byte[] checksumLine(byte[] lines, int length) {
        return ("crc32c\t" + HexFormat.of().toHexDigits(Crc32c.of(lines, 0, length)) + "\n").getBytes(UTF_8);
    }

    /** The id of a position, from its first {@link #HEAD_BYTES} or more. */
    public static String id(byte[] head) throws Unreadable {
        String[] first = new String(head, 0, Math.min(head.length, HEAD_BYTES), UTF_8).split("[\t\n]", 4);
        if (first.length < 4 || !first[0].equals(MAGIC) || !first[1].matches("[0-9]+")) {
            throw new Unreadable("is damaged: it does not begin with " + MAGIC + " and a version");
        }
        if (!first[1].equals(VERSION)) {
            throw new Unreadable("has version " + first[1] + " of the format, which needs a later release of Rondo");
        }
        return first[2];
    }

    public static Position decode(byte[] bytes) throws Unreadable {
        String id = id(bytes);
        int length = Math.max(0, bytes.length - CHECKSUM_LINE_BYTES);
        if (!Arrays.equals(checksumLine(bytes, length), Arrays.copyOfRange(bytes, length, bytes.length))) {
            throw new Unreadable("is damaged: its checksum does not match");
        }
        try {
            return parsed(id, new String(bytes, 0, length, UTF_8));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
            throw new Unreadable("is damaged: one of its lines cannot be understood");
        }
    }

    private static Position parsed(String id, String text) {
        int end = text.indexOf('\n');
        List<String> head = fields(text.substring(0, end));
        Instant time = Instant.parse(head.get(3));
        Position position = new Position(id, time, new LinkedHashMap<>(), new LinkedHashMap<>());
        for (int i = 4; i < head.size(); i += 2) {
            position.targets().put(head.get(i), head.get(i + 1));
        }
        ConsumedFiles input = null;
        Map<String, Version> files = null;
        for (int start = end + 1; start < text.length(); start = end + 1) {
            end = text.indexOf('\n', start);
            List<String> line = fields(text.substring(start, end));
            String kind = line.get(0);
            if (kind.equals("file") && files != null) {
                files.put(
                        line.get(1),
                        new Version(Long.parseLong(line.get(2)), line.get(3), line.size() > 4 ? line.get(4) : ""));
            } else if (kind.equals("directory") && input != null) {
                files = new LinkedHashMap<>();
                input.directories.put(line.get(1), new Directory(Integer.parseInt(line.get(2)), files));
            } else if (kind.equals("files")) {
                input = new ConsumedFiles();
                input.unreadColumns().addAll(line.subList(2, line.size()));
                files = null;
                position.files().put(line.get(1), input);
            } else if (kind.equals("source")) {
                position.sources().put(line.get(1), line.get(2));
                for (int i = 3; i < line.size(); i += 3) {
                    position.columns()
                            .computeIfAbsent(line.get(1), owner -> new ArrayList<>())
                            .add(new TrackedSource.Column(
                                    line.get(i), line.get(i + 1), Boolean.parseBoolean(line.get(i + 2))));
                }
            } else {
                throw new IllegalArgumentException(kind);
            }
        }
        return position;
    }

    private static List<String> fields(String line) {
        String[] fields = line.split("\t", -1);
        Arrays.setAll(fields, i -> unescaped(fields[i]));
        return Arrays.asList(fields);
    }

    private static String unescaped(String field) {
        int escape = field.indexOf('\\');
        if (escape < 0) {
            return field;
        }
        StringBuilder text = new StringBuilder();
        int plain = 0;
        for (; escape >= 0; escape = field.indexOf('\\', plain)) {
            text.append(field, plain, escape);
            plain = escape + ESCAPE_LENGTH;
            text.append((char) HexFormat.fromHexDigits(field, escape + 2, plain));
        }
        return text.append(field, plain, field.length()).toString();
    }
}
