package io.rondo.formats.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import io.rondo.api.codec.ByteView;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;

/**
 * Parses rows with quotes. The parser gets one line at a time, so it asks for more within a row exactly if a quote is
 * open. Each byte is passed as one character: quotes and delimiters are ASCII, and fields are decoded later.
 */
final class QuotedRows {
    /**
     * A CR without LF is data, as in all lines. The parser would end a row at it, so it gets this, whose low byte is a
     * CR.
     */
    private static final char HIDDEN_CR = 0x100 | '\r';

    /** Supplies the rest of a row whose quote is open at the end of a line. */
    interface Continuation {
        /** Calls {@link QuotedRows#resume}, or throws. */
        void supply() throws IOException;
    }

    private final CsvFields fields;
    private final Continuation continuation;
    private final Iterator<CsvFields> parser;
    private final ByteOutput unquoted = new ByteOutput(256);
    /** For each line feed within the row, whether the file has a CR before it. */
    private final Queue<Boolean> carriageReturns = new ArrayDeque<>();

    private ByteView line;
    private int passed;

    QuotedRows(char delimiter, CsvFields fields, Continuation continuation) {
        this.fields = fields;
        this.continuation = continuation;
        this.parser = CsvReader.builder()
                .fieldSeparator(delimiter)
                .commentCharacter('\0')
                .allowExtraFields(true)
                .allowMissingFields(true)
                .skipEmptyLines(false)
                .build(new FieldCopier(), new LineFeeder())
                .iterator();
    }

    /** Adds the fields of the row that begins with a line. */
    void parse(ByteView first) {
        line = first;
        passed = 0;
        unquoted.position = 0;
        try {
            parser.next().within(unquoted.bytes);
        } catch (CsvParseException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw cause instanceof BadValue known
                    ? known
                    : new BadValue("its quotes are wrong (" + cause.getMessage() + ")", e);
        }
    }

    void resume(ByteView next, boolean afterCarriageReturn) {
        line = next;
        passed = 0;
        carriageReturns.add(afterCarriageReturn);
    }

    private final class LineFeeder extends Reader {
        @Override
        public int read(char[] target, int offset, int length) throws IOException {
            if (passed > line.length) {
                continuation.supply();
            }
            int count = Math.min(length, line.length - passed);
            for (int i = 0; i < count; i++) {
                int next = line.bytes[line.offset + passed + i] & 0xff;
                target[offset + i] = next == '\r' ? HIDDEN_CR : (char) next;
            }
            if (count < length) {
                target[offset + count++] = '\n';
            }
            passed += count;
            return count;
        }

        @Override
        public void close() {}
    }

    private final class FieldCopier extends AbstractBaseCsvCallbackHandler<CsvFields> {
        @Override
        protected void handleField(int index, char[] chars, int offset, int length, boolean quoted) {
            int start = unquoted.position;
            for (int i = offset; i < offset + length; i++) {
                if (chars[i] == '\n' && carriageReturns.remove()) {
                    unquoted.writeByte('\r');
                }
                unquoted.writeByte(chars[i]);
            }
            fields.add(start, unquoted.position, quoted);
        }

        @Override
        protected CsvFields buildRecord() {
            return fields;
        }
    }
}
