package io.rondo.engine.planned.targets;

import io.rondo.api.SaveMode;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.io.ColumnCheck;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.listing.InputFiles;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.graph.ColumnDirectories;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.plan.compress.CompressedOutput;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Refuses to add files to a directory that no reader could then read as one table. It follows two paths down to one file each,
 * so its cost does not grow with the partitions.
 */
final class EarlierOutput {
    private static final String CHOOSE = "Choose another output, or replace all of it with --overwrite.";

    private static final Pattern COMPRESSION = Pattern.compile("\\.(gz|bz2|zst|deflate|lz4|snappy|xz)$");
    private static final Pattern PART = Pattern.compile("part-([mr]-)?[0-9]+.*");
    private static final Map<String, String> SYNONYMS =
            Map.of(".jsonl", ".json", ".ndjson", ".json", ".tsv", ".csv", ".parq", ".parquet", ".txt", "");

    /** Deeper than any job writes, so that a loop of links ends. */
    private static final int MAX_DEPTH = 33;

    private final Storage storage;
    private final PlannedOutput output;
    private final OutputFormat<?, ?> format;
    private final boolean partitioned;

    /** Empty unless the directories are by columns. */
    private final List<String> prefixes;

    EarlierOutput(Storage storage, PlannedOutput output, OutputPlan<?, ?> plan) {
        this.storage = storage;
        this.output = output;
        OutputFormat<?, ?> given = plan.files().orElseThrow().format();
        this.format = given instanceof CompressedOutput<?, ?> compressed ? compressed.format() : given;
        this.partitioned = plan.directory().isPresent();
        this.prefixes =
                plan.directory().orElse(null) instanceof ColumnDirectories columns ? columns.prefixes() : List.of();
    }

    /** Throws USER {@code output-differs} for another partitioning, format or columns. */
    void requireAlike() throws IOException {
        Optional<Entry> top = storage.stat(output.place()).filter(Entry::directory);
        if (top.isEmpty()) {
            return;
        }
        Optional<Entry> first = sample(top.get(), 0, false);
        if (first.isPresent() && (partitioned || output.mode() != SaveMode.OVERWRITE_PARTITIONS)) {
            requireFormat(first.get());
            Optional<Entry> newest = sample(top.get(), 0, true); // it has the columns that were added since
            if (newest.isPresent() && !newest.equals(first)) {
                requireFormat(newest.get());
            }
        }
    }

    /** Finds a file with content, preferably one of a job, and checks the directories on the way. */
    private Optional<Entry> sample(Entry directory, int depth, boolean newest) throws IOException {
        List<Entry> children = storage.list(directory.uri()).stream()
                .filter(child -> !InputFiles.hidden(name(child)))
                .sorted(
                        newest
                                ? Comparator.comparingLong(Entry::modifiedMillis)
                                        .thenComparing(Entry::uri)
                                        .reversed()
                                : Comparator.comparing(Entry::uri))
                .toList();
        for (Entry child : children) {
            if (!fits(child, depth)) {
                throw differs("holds " + child.uri() + ", but the job writes " + layout());
            }
        }
        Optional<Entry> file = children.stream()
                .filter(child -> !child.directory() && child.length() > 0)
                .max(Comparator.comparing(child -> PART.matcher(name(child)).matches()));
        for (int i = 0; i < children.size() && file.isEmpty() && depth < MAX_DEPTH; i++) {
            if (children.get(i).directory()) {
                file = sample(children.get(i), depth + 1, newest);
            }
        }
        return file;
    }

    private String name(Entry entry) {
        return storage.name(entry).toLowerCase(Locale.ROOT);
    }

    private boolean fits(Entry entry, int depth) {
        if (partitioned && prefixes.isEmpty()) {
            return entry.directory() || depth > 0; // the program names the directories
        }
        return depth < prefixes.size()
                ? entry.directory()
                        && name(entry).startsWith(prefixes.get(depth).toLowerCase(Locale.ROOT))
                : !entry.directory();
    }

    private String layout() {
        if (!partitioned) {
            return "no directories by value";
        }
        return prefixes.isEmpty()
                ? "only into directories by value"
                : "into directories " + String.join("…/", prefixes) + "…";
    }

    private void requireFormat(Entry file) throws IOException {
        String name = COMPRESSION.matcher(name(file)).replaceFirst("");
        String own = suffix(
                COMPRESSION.matcher(format.suffix().toLowerCase(Locale.ROOT)).replaceFirst(""));
        boolean tellsFormat = name.contains(".") || PART.matcher(name).matches(); // Hive's 000000_0 may be anything
        if (tellsFormat && !suffix(name).equals(own)) {
            throw differs("holds " + file.uri() + ", but the job writes "
                    + (own.isEmpty() ? "another format" : own + " files"));
        }
        if (format instanceof ColumnCheck columns) {
            FileSlice whole = file.whole(Optional.empty());
            try (InputFile content = storage.open(whole)) {
                Optional<ColumnCheck.Difference> difference = columns.compareWith(content, whole);
                if (difference.isPresent()) {
                    throw differs(
                            "has the columns (" + difference.get().inFile() + ") in " + file.uri()
                                    + ", but the job writes ("
                                    + difference.get().written() + ")",
                            difference.get().grown()
                                    ? new Advice(
                                            CHOOSE + " To add the new columns, call addingColumns() on the output.",
                                            "Only Parquet, Avro and JSON can gain columns. Choose another output.")
                                    : new Advice(
                                            CHOOSE
                                                    + " A new column needs @Column(optional = true), and addingColumns() on the output.",
                                            Advice.AS_IN_TARGET + ". If the names differ, choose another output."));
                }
            }
        }
    }

    private static String suffix(String name) {
        String suffix = name.contains(".") ? name.substring(name.lastIndexOf('.')) : "";
        return SYNONYMS.getOrDefault(suffix, suffix);
    }

    private RondoException differs(String how) {
        return differs(how, new Advice(CHOOSE, CHOOSE));
    }

    private RondoException differs(String how, Advice advice) {
        return advice.on(
                RondoException.user("output-differs", "The output " + output.place() + " " + how + ". " + advice));
    }
}
