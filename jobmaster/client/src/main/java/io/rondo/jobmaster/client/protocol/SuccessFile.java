package io.rondo.jobmaster.client.protocol;

import io.rondo.base.text.Json;
import io.rondo.engine.planned.position.Position;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The list that the {@code _SUCCESS} file of an output can hold: JSON with the job, its counters, and each file's length
 * and checksum. Outside buckets the file ends empty, as Hadoop's is, unless the job asks for the list or writes a position.
 */
public final class SuccessFile {
    public static final String NAME = "_SUCCESS";

    private SuccessFile() {}

    /** A part of the output. A kept file that another program has written has no checksum. */
    public record Part(String name, long length, OptionalInt crc) {
        public Part(String name, long length, int crc) {
            this(name, length, OptionalInt.of(crc));
        }
    }

    /** Where the file is written to. */
    public interface Sink {
        void write(byte[] bytes, int offset, int length) throws IOException;
    }

    /**
     * Writes the file line by line, since there may be a million parts.
     *
     * @param submission the client's id of the job, which is unique among all clusters
     * @return the length in bytes
     */
    public static long write(String job, String submission, List<Part> parts, Map<String, Long> counters, Sink file)
            throws IOException {
        Lines lines = new Lines(file);
        lines.add("{\n  \"job\": " + Json.quote(job) + ",\n  " + submissionField(submission) + ",\n  \"files\": [");
        String comma = "";
        for (Part part : parts) {
            lines.add(String.format(
                    Locale.ROOT,
                    "%s\n    {\"name\": %s, \"length\": %d%s}",
                    comma,
                    Json.quote(part.name()),
                    part.length(),
                    part.crc().isEmpty()
                            ? ""
                            : ", \"crc32c\": \""
                                    + HexFormat.of().toHexDigits(part.crc().getAsInt()) + '"'));
            comma = ",";
        }
        lines.add("\n  ],\n  \"counters\": {");
        comma = "";
        for (Map.Entry<String, Long> counter : new TreeMap<>(counters).entrySet()) {
            lines.add(comma + "\n    " + Json.quote(counter.getKey()) + ": " + counter.getValue());
            comma = ",";
        }
        lines.add("\n  }\n}\n");
        return lines.length;
    }

    private static final class Lines {
        private final Sink file;
        private long length;

        Lines(Sink file) {
            this.file = file;
        }

        void add(String text) throws IOException {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            file.write(bytes, 0, bytes.length);
            length += bytes.length;
        }
    }

    /** Whether a file that begins with {@code start} was written for this submission. */
    public static boolean isOf(String submission, String start) {
        return start.contains(submissionField(submission));
    }

    /**
     * Whether a file of this name makes its output a position or a list of loads, which is read by way of its list. The
     * output's own name would not do: whoever settles a lost job may not know that.
     */
    public static boolean needsList(String file) {
        return file.startsWith(Position.FILE);
    }

    private static String submissionField(String submission) {
        return "\"submission\": " + Json.quote(submission);
    }
}
