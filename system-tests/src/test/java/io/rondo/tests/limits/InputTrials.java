package io.rondo.tests.limits;

import static io.rondo.tests.limits.LongValueFiles.gzip;
import static io.rondo.tests.limits.TrialJobs.refused;
import static io.rondo.tests.limits.TrialJobs.refusedAtOnce;
import static io.rondo.tests.limits.TrialJobs.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** The limits of inputs. */
final class InputTrials {
    /** The limit of a record in a {@link SmallJvm}. */
    private static final int RECORD_MIB = 64;

    private static final String RECORD_LIMIT = "longer than 64 MiB, the limit of rondo.max-record-size";
    private static final String TOO_LARGE = "input-record-too-large";

    private final TrialJobs jobs;

    InputTrials(TrialJobs jobs) {
        this.jobs = jobs;
    }

    void addTo(Map<String, Executable> trials) {
        trials.put("line", this::line);
        trials.put("record setting", this::recordSetting);
        trials.put("csv field", this::csvField);
        trials.put("csv width", this::csvWidth);
        trials.put("csv lines", this::csvLines);
        trials.put("csv title", this::csvTitle);
        trials.put("json value", this::jsonValue);
        trials.put("json row", this::jsonRow);
        trials.put("json depth", this::jsonDepth);
        trials.put("avro row", () -> binary("avro", LongValueFiles::avro, "row 1 of the block at byte"));
        trials.put("parquet value", () -> binary("parquet", LongValueFiles::parquet, "row 1: in column text"));
        trials.put("braces", this::braces);
        trials.put("zstd window", this::zstdWindow);
    }

    private void line() throws Exception {
        assertEquals((RECORD_MIB << 20) - 1 + "\n", result(jobs.run("lines", gzip("below.gz", "", RECORD_MIB, "\n"))));
        Path far = gzip("far.gz", "first\n", 1_024, "\n");
        refusedAtOnce(() -> jobs.run("lines", far), TOO_LARGE, "far.gz", "line at byte 6", RECORD_LIMIT);
    }

    private void recordSetting() throws Exception {
        Path file = Files.writeString(Path.of("setting.txt"), "x".repeat(1_024) + "\n" + "x".repeat(1_025));
        refusedAtOnce(
                () -> jobs.rondo()
                        .job(TrialProgram.class, "unwritten", "lines", file.toString())
                        .setting("rondo.max-record-size", "1k")
                        .submit()
                        .await(),
                TOO_LARGE,
                "setting.txt",
                "line at byte 1025",
                "longer than 1024 bytes");
    }

    private void csvField() throws Exception {
        Path below = gzip("below.csv.gz", "id,text\n1,\"", RECORD_MIB - 1, "\"\n");
        assertEquals((RECORD_MIB - 1 << 20) - 1 + "\n", result(jobs.run("csv", below)));
        Path far = gzip("far.csv.gz", "id,text\n1,\"", 1_024, "\"\n");
        refusedAtOnce(() -> jobs.run("csv", far), TOO_LARGE, "far.csv.gz", "line 2", RECORD_LIMIT);
    }

    private void jsonValue() throws Exception {
        for (String start : List.of("", "[")) {
            String before = start + "{\"id\":1,\"text\":\"";
            String after = start.isEmpty() ? "\"}\n" : "\"}]";
            Path below = gzip("below.json.gz", before, RECORD_MIB / 2 - 1, after);
            assertEquals((RECORD_MIB / 2 - 1 << 20) - 1 + "\n", result(jobs.run("json", below)));
            Path far = gzip("far.json.gz", before, 1_024, after);
            refusedAtOnce(() -> jobs.run("json", far), TOO_LARGE, "far.json.gz", "line 1", RECORD_LIMIT);
        }
    }

    private void jsonDepth() throws Exception {
        assertEquals("1\n", result(jobs.run("json", nested(999))));
        refused(() -> jobs.run("json", nested(1_000_000)), "file-corrupt", "nested.json", "1000");
    }

    private static Path nested(int depth) throws IOException {
        return Files.writeString(
                Path.of("nested.json"),
                "{\"id\":1,\"text\":\"a\",\"other\":" + "[".repeat(depth) + "]".repeat(depth) + "}\n");
    }

    private void braces() throws Exception {
        Path directory = Files.createDirectory(Path.of("many"));
        for (int i = 0; i < 2_000; i++) {
            Files.createFile(directory.resolve(i + "-other"));
        }
        Files.writeString(directory.resolve("9999.txt"), "abc");
        String digit = IntStream.range(0, 10).mapToObj(Integer::toString).collect(Collectors.joining(",", "{", "}"));
        assertEquals("3\n", result(jobs.run("lines", "many/" + digit.repeat(4) + ".*")));
        refused(() -> jobs.run("lines", "many/" + digit.repeat(40)), "bad-pattern", "10000");
    }

    private void csvWidth() throws Exception {
        assertEquals("3\n", result(jobs.run("csv", wide("id,text" + ",".repeat(999_000) + "\n1,abc", ",", 999_000))));
        Path late = wide("id,text\n" + "1,a\n".repeat(100_000), "a,", 15_000_000);
        refused(() -> jobs.run("csv", late), "file-corrupt", "line 100002", "1000000 fields");
        refused(() -> jobs.run("csv", wide("", "a,", 15_000_000)), "file-corrupt", "wide.csv", "line 1");
    }

    private static Path wide(String before, String field, int count) throws IOException {
        return Files.writeString(Path.of("wide.csv"), before + field.repeat(count) + "\n");
    }

    private void csvLines() throws Exception {
        assertEquals("999\n", result(jobs.run("csv", quoted("\n".repeat(999)))));
        refused(
                () -> jobs.run("csv", quoted("\n".repeat(1_000_000))),
                "file-corrupt",
                "line 2",
                "1000 lines",
                "withMultiline()");
        assertEquals("130001\n", result(jobs.run("csv", quoted("x".repeat(130_000) + "\n"))));
        refused(
                () -> jobs.run("csv", quoted("x".repeat(10_000_000) + "\n")),
                "file-corrupt",
                "line 2",
                "128 KiB",
                "withMultiline()");
    }

    private static Path quoted(String field) throws IOException {
        return Files.writeString(Path.of("quoted.csv"), "id,text\n1,\"" + field + "\"\n");
    }

    private void csvTitle() throws Exception {
        assertEquals("3\n", result(jobs.run("csv", titled(999))));
        refused(() -> jobs.run("csv", titled(1_000_000)), "file-corrupt", "titled.csv", "withSkippedLines");
    }

    private static Path titled(int lines) throws IOException {
        return Files.writeString(Path.of("titled.csv"), "A title\n".repeat(lines) + "id,text\n1,abc\n");
    }

    /** Its long member is not one of the record's. */
    private void jsonRow() throws Exception {
        for (String start : List.of("", "[")) {
            String before = start + "{\"id\":1,\"text\":\"abc\",\"other\":\"";
            String after = start.isEmpty() ? "\"}\n" : "\"}]";
            assertEquals("3\n", result(jobs.run("json", gzip("below.json.gz", before, RECORD_MIB - 1, after))));
            Path far = gzip("far.json.gz", before, 1_024, after);
            refusedAtOnce(() -> jobs.run("json", far), TOO_LARGE, "far.json.gz", "line 1", RECORD_LIMIT);
        }
    }

    private interface BinaryFile {
        Path write(String name, int mebibytes, boolean compressed) throws IOException;
    }

    /** The heap has room for a block of 100 MiB, but not for its value too. */
    private void binary(String format, BinaryFile file, String place) throws Exception {
        for (boolean compressed : List.of(true, false)) {
            Path below = file.write("below." + format, RECORD_MIB - 1, compressed);
            assertEquals((RECORD_MIB - 1 << 20) + "\n", result(jobs.run(format, below)));
            for (int mebibytes : compressed ? List.of(100, 1_024) : List.of(1_024)) {
                Path above = file.write("above." + format, mebibytes, compressed);
                String message =
                        refused(() -> jobs.run(format, above), TOO_LARGE, above.toString(), place, RECORD_LIMIT);
                assertTrue(message.matches("(?s).*map-\\d+-0\\b.*"), "the first attempt");
            }
        }
    }

    private void zstdWindow() throws Exception {
        assertEquals("3\n", result(jobs.run("lines", zstd(27))));
        refused(() -> jobs.run("lines", zstd(31)), "file-corrupt", "window.zst", "128 MiB");
    }

    /** A frame with a window of 2 to this power, and one block that holds "abc" as it is. */
    private static Path zstd(int windowLog) throws IOException {
        String window = HexFormat.of().toHexDigits((byte) (windowLog - 10 << 3));
        return Files.write(Path.of("window.zst"), HexFormat.of().parseHex("28b52ffd00" + window + "190000" + "616263"));
    }
}
