package io.rondo.benchmarks;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A digest of a result's lines that does not depend on their parts: their number and the sum of their hashes. With
 * {@code ordered} also whether the first {@value #KEY} bytes of the lines ascend over all parts in the order of their
 * names.
 */
record ResultDigest(long lines, long sum, boolean ordered) {
    private static final int KEY = 10;
    private static final int BUFFER = 1 << 20;

    static ResultDigest of(Path output, boolean checkOrder) throws IOException {
        Lines lines = new Lines(checkOrder);
        for (Path part : parts(output)) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(part), BUFFER)) {
                lines.read(in);
            }
        }
        return new ResultDigest(lines.count, lines.sum, lines.ordered);
    }

    /** The same for binary records of one length. */
    static ResultDigest ofRecords(Path output, int length, boolean checkOrder) throws IOException {
        Lines records = new Lines(checkOrder);
        for (Path part : parts(output)) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(part), BUFFER)) {
                records.readRecords(in, length);
            }
        }
        return new ResultDigest(records.count, records.sum, records.ordered);
    }

    /** The digest of lines {@code key TAB number}, with each number rounded to a millionth of itself. */
    static ResultDigest rounded(Path output) throws IOException {
        Lines lines = new Lines(false);
        for (Path part : parts(output)) {
            StringBuilder text = new StringBuilder();
            for (String line : Files.readAllLines(part)) {
                int number = line.lastIndexOf('\t') + 1;
                text.append(line, 0, number)
                        .append(Math.round(Math.log(Double.parseDouble(line.substring(number))) * 1e6))
                        .append('\n');
            }
            lines.read(new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8)));
        }
        return new ResultDigest(lines.count, lines.sum, true);
    }

    /** See {@link Comparison#summarize}. */
    List<String> summary() {
        return ordered && lines > 0 ? List.of(lines + " lines with the hash " + sum) : List.of();
    }

    static List<Path> parts(Path output) throws IOException {
        if (!Files.isDirectory(output)) {
            return List.of(output);
        }
        try (Stream<Path> files = Files.list(output)) {
            return files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList();
        }
    }

    private static final class Lines {
        private final boolean checkOrder;
        private byte[] line = new byte[256];
        private byte[] last = new byte[0];
        long count;
        long sum;
        boolean ordered = true;

        Lines(boolean checkOrder) {
            this.checkOrder = checkOrder;
        }

        void read(InputStream in) throws IOException {
            byte[] buffer = new byte[BUFFER];
            int length = 0;
            for (int filled = in.read(buffer); filled >= 0; filled = in.read(buffer)) {
                for (int i = 0; i < filled; i++) {
                    if (buffer[i] == '\n') {
                        take(length);
                        length = 0;
                    } else {
                        if (length == line.length) {
                            line = Arrays.copyOf(line, 2 * length);
                        }
                        line[length++] = buffer[i];
                    }
                }
            }
            if (length > 0) {
                take(length);
            }
        }

        void readRecords(InputStream in, int length) throws IOException {
            line = new byte[length];
            for (int read = in.readNBytes(line, 0, length); read > 0; read = in.readNBytes(line, 0, length)) {
                take(read);
            }
        }

        private void take(int length) {
            long hash = 0xcbf29ce484222325L; // FNV-1a
            for (int i = 0; i < length; i++) {
                hash = (hash ^ line[i] & 0xFF) * 0x100000001b3L;
            }
            sum += hash ^ hash >>> 32;
            count++;
            if (checkOrder) {
                byte[] key = Arrays.copyOf(line, Math.min(KEY, length));
                ordered &= Arrays.compareUnsigned(last, key) <= 0;
                last = key;
            }
        }
    }
}
