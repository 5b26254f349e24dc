package io.rondo.formats.file;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Optional;

/** Writes values that are records, and drops the keys. */
public final class RowOutput implements OutputFormat<Object, Record> {
    private final RowEncoding encoding;
    /** Null if the program does not show the class. The first record of each file then does. */
    private final RowType<?> declared;

    public RowOutput(RowEncoding encoding) {
        this(encoding, null);
    }

    private RowOutput(RowEncoding encoding, RowType<?> declared) {
        this.encoding = encoding;
        this.declared = declared;
    }

    @Override
    public OutputFormat<Object, Record> forValues(Class<?> valueType) {
        return valueType == Object.class || valueType == Record.class
                ? this
                : new RowOutput(encoding, checked(valueType));
    }

    private RowType<?> checked(Class<?> valueType) {
        RowType<?> type = RowType.of(valueType);
        encoding.check(type);
        return type;
    }

    @Override
    public Optional<OutputFormat<Object, Record>> compressedWithin(String compression) {
        if (text()) {
            return Optional.empty();
        }
        if (!encoding.compressions().contains(compression)) {
            throw new IllegalArgumentException(encoding.format() + " has no compression called " + compression
                    + ". Choose one of: " + String.join(", ", encoding.compressions()) + ".");
        }
        return Optional.of(new RowOutput(encoding.compressed(compression), declared));
    }

    @Override
    public RecordWriter<Object, Record> open(OutputFile file) {
        return new PartWriter(file);
    }

    @Override
    public String name() {
        return encoding + (declared == null ? "" : " of " + declared.javaClass().getName());
    }

    @Override
    public String suffix() {
        return "." + encoding.format().toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean text() {
        return encoding.compressions().isEmpty();
    }

    private final class PartWriter implements RecordWriter<Object, Record> {
        private final OutputFile file;
        private final OutputStream out;
        private RowType<?> type = declared;
        private RowEncoding.Rows rows;
        /**
         * A row may be half written after a failure, so the file must fail even if the program catches the exception.
         */
        private Throwable failure;

        private boolean closed;

        PartWriter(OutputFile file) {
            this.file = file;
            this.out = FileStreams.appending(file);
        }

        @Override
        public void write(Object key, Record value) throws IOException {
            requireIntact();
            try {
                if (value == null) {
                    throw new BadValue("it is null. Filter such values out");
                }
                if (type == null) {
                    type = checked(value.getClass());
                }
                if (value.getClass() != type.javaClass()) {
                    throw new BadValue(
                            "it is a " + value.getClass().getName() + ", and the columns are those of " + type);
                }
                rows().write(value);
            } catch (BadValue e) {
                failure = e;
                throw new IllegalArgumentException(
                        "A row cannot be written as " + encoding.format() + ": " + e.getMessage() + ".", e.getCause());
            } catch (IOException | RuntimeException | Error e) {
                failure = e;
                throw e;
            }
        }

        private RowEncoding.Rows rows() throws IOException {
            if (rows == null) {
                rows = encoding.open(type, out);
            }
            return rows;
        }

        private void requireIntact() throws IOException {
            if (failure != null) {
                String message = "The file is incomplete, since a row could not be written: " + failure.getMessage();
                if (failure instanceof IOException) {
                    throw new IOException(message, failure);
                }
                throw new IllegalStateException(message, failure);
            }
        }

        @Override
        public void close() throws IOException {
            if (closed) {
                return;
            }
            closed = true;
            try (file) {
                requireIntact();
                if (type != null) {
                    rows().finish();
                    out.flush();
                }
            }
        }
    }
}
