package io.rondo.formats.parquet;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.Ranges.Span;
import io.rondo.formats.parquet.Footer.RowGroup;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the rows that may lie in a job's ranges, by the statistics of row groups and of pages. */
final class WantedRows {
    /** Rows of a row group, without the {@code end}. */
    record Run(long start, long end) {}

    private final InputFile file;
    private final Footer footer;
    private final RowType<?> type;
    private final SchemaNode[] stored;
    private final Object[] absent;
    private final Ranges ranges;

    /** The fields that the ranges limit and that may have statistics. */
    private final int[] limited;

    /** The chunks that their dictionaries have proved free of bad values. */
    private final Map<Footer.Chunk, Span> proven = new HashMap<>();

    /**
     * @param stored by field; null if the file has no such column
     * @param absent by field: the value in all rows if the file has no such column
     */
    WantedRows(InputFile file, Footer footer, RowType<?> type, SchemaNode[] stored, Object[] absent, Ranges ranges) {
        this.file = file;
        this.footer = footer;
        this.type = type;
        this.stored = stored;
        this.absent = absent;
        this.ranges = ranges;
        limited = ranges.alternatives().stream()
                .flatMap(List::stream)
                .mapToInt(Ranges.Limit::component)
                .distinct()
                .filter(this::isScalar)
                .toArray();
    }

    private boolean isScalar(int field) {
        return stored[field] != null
                && stored[field].isColumn()
                && !stored[field].isRepeated()
                && type.fields().get(field).type() instanceof ScalarType;
    }

    /** What {@link #prove} reads of the file. Empty unless each of the fields has a dictionary. */
    List<ByteRange> dictionaries(RowGroup group, BitSet risky) {
        return risky.stream().allMatch(field -> isScalar(field) && chunk(group, field).hasDictionary)
                ? risky.stream()
                        .mapToObj(field -> Pages.range(chunk(group, field), file))
                        .toList()
                : List.of();
    }

    /** Clears those of the risky fields whose dictionaries show that no value is bad. */
    void prove(RowGroup group, BitSet risky) {
        for (int field : risky.stream().toArray()) {
            DictionarySpan.of(file, footer, chunk(group, field), stored[field], (ScalarType)
                            type.fields().get(field).type())
                    .ifPresent(span -> {
                        proven.put(chunk(group, field), span);
                        risky.clear(field);
                    });
        }
    }

    private Footer.Chunk chunk(RowGroup group, int field) {
        return group.chunks()[stored[field].leaf];
    }

    /** False only if the footer shows that a row group has none. */
    boolean mayBeIn(RowGroup group) {
        return ranges.mayHoldAny(field -> span(group, field));
    }

    private Span span(RowGroup group, int field) {
        if (!isScalar(field)) {
            return stored[field] == null ? Span.of(absent[field]) : Span.UNKNOWN;
        } else if (proven.containsKey(chunk(group, field))) {
            return proven.get(chunk(group, field));
        }
        try {
            return span(ChunkStatistics.of(footer, group.chunks()[stored[field].leaf], stored[field]), field);
        } catch (IOException damaged) {
            return Span.UNKNOWN;
        }
    }

    private Span span(ChunkStatistics statistics, int field) {
        return ColumnFilters.span(
                statistics, (ScalarType) type.fields().get(field).type());
    }

    /** What {@link #in} reads of the file. */
    List<ByteRange> indexes(RowGroup group) {
        List<ByteRange> indexes = new ArrayList<>();
        for (int field : limited) {
            indexes.addAll(PageIndex.ranges(file, footer, group.chunks()[stored[field].leaf], stored[field]));
        }
        return indexes;
    }

    /** In ascending order. The pages of two columns need not end together, so it judges from any end to the next. */
    List<Run> in(RowGroup group) throws IOException {
        Span[] spans = new Span[stored.length];
        Arrays.setAll(spans, field -> isScalar(field) ? Span.UNKNOWN : span(group, field));
        List<List<ChunkStatistics>> pages = new ArrayList<>();
        long[] ends = new long[limited.length];
        for (int i = 0; i < limited.length; i++) {
            SchemaNode column = stored[limited[i]];
            pages.add(PageIndex.read(file, footer, group.chunks()[column.leaf], column));
            if (pages.get(i).isEmpty() || proven.containsKey(chunk(group, limited[i]))) {
                spans[limited[i]] = span(group, limited[i]);
                ends[i] = group.rows();
            }
        }
        List<Run> runs = new ArrayList<>();
        int[] next = new int[limited.length];
        for (long start = 0; start < group.rows(); ) {
            long end = group.rows();
            for (int i = 0; i < limited.length; i++) {
                if (ends[i] == start) {
                    ChunkStatistics page = pages.get(i).get(next[i]++);
                    spans[limited[i]] = span(page, limited[i]);
                    ends[i] += page.values();
                }
                end = Math.min(end, ends[i]);
            }
            if (ranges.mayHoldAny(field -> spans[field])) {
                boolean adjoins = !runs.isEmpty() && runs.get(runs.size() - 1).end == start;
                runs.add(new Run(adjoins ? runs.remove(runs.size() - 1).start : start, end));
            }
            start = end;
        }
        return runs;
    }
}
