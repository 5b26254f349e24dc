package io.rondo.engine.executed.io;

import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.SourceSplits;
import io.rondo.engine.recorded.EncodedSplit;
import io.rondo.engine.recorded.reject.RejectingSource;
import io.rondo.engine.recorded.reject.TappedInput;
import java.io.IOException;
import java.util.Optional;

/** Reads a split of a source. Where the source gives no offsets, the records are numbered from 0. A source whose data lies in files may return a {@link SplitReader} of them, and so have batches.
 * Another may return a reader that is a {@link BatchReader} too, and throws each failure of a batch as a {@link ConnectorFailure}. */
final class SourceReader implements SplitReader {
    private static final int MAX_NAME = 500;

    private final Source<?, ?, Split> source;
    private final Optional<TappedInput> tapped;
    private final Optional<EncodedSplit> encoded;
    private Ranges ranges = Ranges.ALL;
    private String name;
    private RecordReader<?, ?> reader;
    private long index = -1;
    private boolean gaveBatches;

    /** @param encoded empty if the source has no splits */
    @SuppressWarnings("unchecked")
    SourceReader(Source<?, ?, ?> source, Optional<TappedInput> tapped, Optional<EncodedSplit> encoded) {
        this.tapped = tapped;
        this.source = (Source<?, ?, Split>) source;
        this.encoded = encoded;
        this.name = source.name();
    }

    @Override
    public boolean next() throws Exception {
        if (encoded.isEmpty() || gaveBatches) {
            return false;
        } else if (opened() instanceof SplitReader files) {
            return files.next();
        }
        try {
            index++;
            return reader.next();
        } catch (Exception e) {
            throw new ConnectorFailure(name, e);
        }
    }

    @Override
    public BatchReader nextInBatches(Class<?> rowClass) throws Exception {
        if (encoded.isEmpty() || gaveBatches) {
            return null;
        } else if (opened() instanceof SplitReader files) {
            return files.nextInBatches(rowClass);
        }
        gaveBatches = reader instanceof BatchReader batches && batches.rowClass() == rowClass;
        return gaveBatches ? (BatchReader) reader : null;
    }

    private RecordReader<?, ?> opened() {
        if (reader == null) {
            try {
                Split split = SourceSplits.decode(encoded.get(), source);
                String text = split.toString();
                name += text.length() > MAX_NAME ? "" : ", split " + text;
                reader = source.open(split);
                if (reader instanceof SplitReader files) {
                    files.skipOutside(ranges);
                } else if (reader instanceof RejectingSource.Reader rows) {
                    tapped.ifPresent(input -> input.begin(source.name(), rows));
                }
            } catch (Exception e) {
                throw new ConnectorFailure(name, e);
            }
        }
        return reader;
    }

    @Override
    public void skipOutside(Ranges accepted) {
        ranges = accepted;
    }

    @Override
    public long skippedRows() {
        return reader instanceof SplitReader files ? files.skippedRows() : 0;
    }

    @Override
    public Object key() {
        return reader.key();
    }

    @Override
    public Object value() {
        return reader.value();
    }

    @Override
    public long offset() {
        long own = reader.offset();
        return own < 0 ? index : own;
    }

    @Override
    public String input() {
        return reader instanceof SplitReader files ? files.input() : name;
    }

    @Override
    public boolean readsFiles() {
        return reader instanceof SplitReader;
    }

    @Override
    public long bytesRead() {
        return reader instanceof SplitReader files ? files.bytesRead() : 0;
    }

    @Override
    public double fraction() {
        return reader.fraction();
    }

    @Override
    public void close() throws IOException {
        if (reader != null) {
            reader.close();
        }
    }
}
