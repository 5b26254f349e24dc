package io.rondo.formats.csv;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;

/** Writes records as CSV. */
public record CsvEncoding(CsvOptions options) implements RowEncoding {
    @Override
    public String format() {
        return "CSV";
    }

    @Override
    public void check(RowType<?> type) {
        type.scalars(format());
    }

    @Override
    public RowEncoding.Rows open(RowType<?> type, OutputStream out) {
        return new CsvLines(type, options, out);
    }

    private static final class CsvLines implements RowEncoding.Rows, QuoteStrategy {
        private static final int BATCH_CHARS = 1 << 14;

        private final RowType<?> type;
        private final String nullText;
        private final OutputStream out;
        private final StringWriter batch = new StringWriter();
        private final CsvWriter writer;
        private final String[] texts;
        private final boolean[] isNull;

        CsvLines(RowType<?> type, CsvOptions options, OutputStream out) {
            this.type = type;
            this.nullText = options.nullText();
            this.out = out;
            texts = new String[type.fields().size()];
            isNull = new boolean[texts.length];
            writer = CsvWriter.builder()
                    .fieldSeparator(options.delimiter())
                    .commentCharacter('\0')
                    .lineDelimiter(LineDelimiter.LF)
                    .quoteStrategy(this)
                    .autoFlush(true)
                    .build(batch);
            if (options.header()) {
                writer.writeRecord(
                        type.fields().stream().map(RowType.Field::name).toList());
            }
        }

        @Override
        public void write(Object row) throws IOException {
            for (int i = 0; i < texts.length; i++) {
                Object value = type.get(row, i);
                isNull[i] = value == null;
                texts[i] = value == null ? nullText : ScalarType.format(value);
            }
            writer.writeRecord(texts);
            if (batch.getBuffer().length() >= BATCH_CHARS) {
                writeBatch();
            }
        }

        @Override
        public boolean quoteEmpty(int line, int field) {
            return !isNull[field];
        }

        /** Quotes keep a text from being read as null, or its start as a byte order mark. */
        @Override
        public boolean quoteValue(int line, int field, String text) {
            return !isNull[field] && (text.equals(nullText) || text.startsWith("\uFEFF"));
        }

        @Override
        public void finish() throws IOException {
            writeBatch();
        }

        /** The engine's encoding is used, since it restores bytes of an input that were not UTF-8. */
        private void writeBatch() throws IOException {
            out.write(StoredValues.bytes(batch.toString()));
            batch.getBuffer().setLength(0);
        }
    }
}
