package io.rondo.api;

import io.rondo.api.io.Destination;
import io.rondo.api.io.OutputFormat;
import io.rondo.plan.compress.CompressedOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A directory of part files in a format, for a plan to write to. Each task that writes to it leaves one part file.
 *
 * @param path the directory, which must not exist unless a {@link SaveMode} allows it
 * @param mode empty if the submitter chooses it, with an option such as {@code --overwrite}
 * @param singleFile see {@link #asFile}
 * @param partitions see {@link #replacingPartition}
 */
public record Output<K, V>(
        String path, OutputFormat<K, V> format, Optional<SaveMode> mode, boolean singleFile, List<List<?>> partitions)
        implements Destination<K, V> {
    public Output(String path, OutputFormat<K, V> format, Optional<SaveMode> mode, boolean singleFile) {
        this(path, format, mode, singleFile, List.of());
    }

    public Output(String path, OutputFormat<K, V> format, Optional<SaveMode> mode) {
        this(path, format, mode, false);
    }

    public Output(String path, OutputFormat<K, V> format) {
        this(path, format, Optional.empty());
    }

    /**
     * The same output with a mode, which takes precedence over the submitter's options.
     *
     * @throws IllegalPlan if the output's mode was chosen before
     */
    public Output<K, V> mode(SaveMode chosen) {
        if (mode.isPresent()) {
            throw new IllegalPlan("mode repeats an earlier choice. Leave out one of the two.");
        }
        return new Output<>(path, format, Optional.of(chosen), singleFile, partitions);
    }

    /**
     * The same output, in which the job replaces a partition even if it has no record for it. Call it once for each partition. The job
     * fails if it has a record for a partition that is not named. The mode is {@link SaveMode#OVERWRITE_PARTITIONS}.
     *
     * <pre>{@code
     * sales.write(Parquet.rows("out").replacingPartition(day), "day", Sale::day);
     * }</pre>
     *
     * @param value that of the first partition column
     * @param more those of the next columns. Where columns remain, all partitions below are replaced.
     * @throws IllegalPlan if the output has another mode
     * @since 0.8.0
     */
    public Output<K, V> replacingPartition(Object value, Object... more) {
        if (mode.filter(chosen -> chosen != SaveMode.OVERWRITE_PARTITIONS).isPresent()) {
            throw new IllegalPlan(
                    "replacingPartition does not go with the mode " + mode.get() + ". Leave out one of the two.");
        }
        List<List<?>> all = new ArrayList<>(partitions);
        all.add(Stream.concat(Stream.of(value), Stream.of(more)).toList());
        return new Output<>(path, format, Optional.of(SaveMode.OVERWRITE_PARTITIONS), singleFile, List.copyOf(all));
    }

    /**
     * The same output as one file whose name is the path. One task writes all records, in the order that the part
     * files would have. The setting {@code rondo.output-compression} does not apply: unless {@link #compressed} is called,
     * text is compressed if the name ends with {@code .gz}, {@code .bz2} or {@code .zst}.
     */
    public Output<K, V> asFile() {
        return new Output<>(path, format, mode, true, partitions);
    }

    /**
     * The same output, to which a job may add files with more columns than the earlier ones have, if the record marks
     * each new component as optional. The earlier files stay as they are, and that record reads them with nulls.
     * Keep the call for as long as the directory has such files.
     *
     * <p>Other readers must match columns by name: DuckDB does so with {@code union_by_name}, and Spark, for Parquet, with
     * {@code mergeSchema}.
     *
     * @throws IllegalArgumentException if the format has no columns
     */
    public Output<K, V> addingColumns() {
        return new Output<>(path, format.addingColumns(), mode, singleFile, partitions);
    }

    @Override
    public String name() {
        return path;
    }

    /**
     * The same output, compressed. Without it, the setting {@code rondo.output-compression} decides for text.
     *
     * @param compression {@code gzip}, {@code bzip2} or {@code zstd}, which also give part files their suffix, or
     *     {@code none}. Avro and Parquet compress within their files, and have {@code snappy} too.
     * @throws IllegalPlan if the output's compression was chosen before
     * @throws IllegalArgumentException if there is no such compression; the message lists them
     */
    public Output<K, V> compressed(String compression) {
        if (format instanceof CompressedOutput) {
            throw new IllegalPlan("compressed repeats an earlier choice. Leave out one of the two.");
        }
        return new Output<>(
                path,
                format.compressedWithin(compression).orElseGet(() -> new CompressedOutput<>(format, compression)),
                mode,
                singleFile,
                partitions);
    }
}
