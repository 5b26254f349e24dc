package io.rondo.formats.file;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.planned.io.ColumnCheck;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.graph.TakesRowsInAnyOrder;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.pieces.FilePieces;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Writes values that are records, and drops the keys. Whatever its type says, it takes beans and data classes too. */
public final class RowOutput implements FilePieces.Format<Object, Record>, ColumnCheck, TakesRowsInAnyOrder {
    private final RowEncoding encoding;
    /** Null if the program does not show the class. The first record of each file then does. */
    private final RowType<?> declared;

    private final boolean addsColumns;

    public RowOutput(RowEncoding encoding) {
        this(encoding, null, false);
    }

    private RowOutput(RowEncoding encoding, RowType<?> declared, boolean addsColumns) {
        this.addsColumns = addsColumns;
        this.encoding = encoding;
        this.declared = declared;
    }

    @Override
    public OutputFormat<Object, Record> withoutColumns(List<String> columns) {
        return new RowOutput(new FewerColumns(encoding, columns), declared, addsColumns);
    }

    @Override
    public OutputFormat<Object, Record> addingColumns() {
        return new RowOutput(encoding, declared, true);
    }

    @Override
    public OutputFormat<Object, Record> forValues(Class<?> valueType) {
        return valueType == Object.class || valueType == Record.class
                ? this
                : new RowOutput(encoding, checked(valueType), addsColumns);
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
        return Optional.of(new RowOutput(encoding.compressed(compression), declared, addsColumns));
    }

    @Override
    public RecordWriter<Object, Record> open(OutputFile file) {
        return writer(file, encoding::open);
    }

    private RecordWriter<Object, Record> writer(OutputFile file, Opening opening) {
        return declared == null || declared.converts()
                ? new PartWriter<>(file, opening)
                : new BatchPartWriter<>(file, opening);
    }

    @Override
    public Optional<FilePieces<Object, Record>> pieces() {
        return declared != null && encoding.hasPieces() ? Optional.of(new Pieces()) : Optional.empty();
    }

    private final class Pieces implements FilePieces<Object, Record> {
        @Override
        public RecordWriter<Object, Record> open(OutputFile piece, OutputStream notes) {
            return writer(piece, (type, out) -> encoding.openPiece(type, out, notes));
        }

        @Override
        public OutputFile join(OutputFile file, Supplier<byte[]> notes) throws IOException {
            OutputStream out = FileStreams.appending(file);
            encoding.writeHead(declared, out);
            return new OutputFile() {
                @Override
                public void write(byte[] source, int offset, int length) throws IOException {
                    out.write(source, offset, length);
                }

                @Override
                public void close() throws IOException {
                    try (file) {
                        encoding.writeTail(declared, notes.get(), out);
                        out.flush();
                    }
                }
            };
        }
    }

    private interface Opening {
        RowEncoding.Rows open(RowType<?> type, OutputStream out) throws IOException;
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

    /** Compares with a file without rows, so that both sides are seen by the same reader. */
    @Override
    public Optional<Difference> compareWith(InputFile file, FileSlice whole) throws IOException {
        if (declared == null) {
            return Optional.empty();
        }
        byte[] empty = emptyFile(declared);
        try {
            if (text() && beginsWith(file, whole, empty)) { // no dialect has to be guessed
                return Optional.empty();
            }
            String written = columnsOf(empty).words();
            RowEncoding.Columns inFile = encoding.columns(new WatchedFile(encoding.format(), file, whole), whole);
            if (written.isEmpty() || inFile.words().isEmpty() || written.equalsIgnoreCase(inFile.words())) {
                return Optional.empty();
            }
            boolean grown = hasGrownFrom(inFile);
            return grown && addsColumns
                    ? Optional.empty()
                    : Optional.of(new Difference(inFile.words(), written, grown));
        } catch (UnreadableInput | BadValue unknown) {
            return Optional.empty();
        }
    }

    /** Whether the record would write the file's columns, but for optional components that the file lacks. */
    private boolean hasGrownFrom(RowEncoding.Columns inFile) throws IOException {
        List<Integer> present = inFile.names().stream().map(declared::fieldOf).toList();
        int[] old = IntStream.range(0, declared.fields().size())
                .filter(field ->
                        present.contains(field) || !declared.fields().get(field).optional())
                .toArray();
        if (present.stream().anyMatch(field -> field < 0)) {
            return false;
        }
        RowEncoding.Columns written = columnsOf(emptyFile(declared.only(old)));
        return written.shape()
                .map(shape -> withoutNew(shape, declared, inFile.shape().orElseThrow())
                        .inWords())
                .orElse(written.words())
                .equalsIgnoreCase(inFile.words());
    }

    /** Leaves out the optional members of nested records that the file lacks. */
    private static Shape withoutNew(Shape written, ColumnType type, Shape inFile) {
        if (written instanceof Shape.ListOf own
                && type instanceof ListType list
                && inFile instanceof Shape.ListOf old) {
            return new Shape.ListOf(withoutNew(own.element(), list.element(), old.element()));
        } else if (written instanceof Shape.MapOf own
                && type instanceof MapType map
                && inFile instanceof Shape.MapOf old) {
            return new Shape.MapOf(own.key(), withoutNew(own.value(), map.value(), old.value()));
        } else if (written instanceof Shape.Struct own
                && type instanceof RowType<?> row
                && inFile instanceof Shape.Struct old) {
            List<Shape.Member> kept = new ArrayList<>();
            for (Shape.Member member : own.members()) {
                RowType.Field field = row.fields().get(row.fieldOf(member.name()));
                Optional<Shape> twin = old.members().stream()
                        .filter(other -> other.name().equalsIgnoreCase(member.name()))
                        .map(Shape.Member::shape)
                        .findFirst();
                if (twin.isPresent() || !field.optional()) {
                    kept.add(new Shape.Member(
                            member.name(), withoutNew(member.shape(), field.type(), twin.orElse(member.shape()))));
                }
            }
            return new Shape.Struct(kept);
        }
        return written;
    }

    private byte[] emptyFile(RowType<?> type) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        encoding.open(type, out).finish();
        return out.toByteArray();
    }

    private RowEncoding.Columns columnsOf(byte[] file) throws IOException {
        return encoding.columns(
                new InMemory(file),
                new FileSlice("memory:/part" + suffix(), "", 0, file.length, file.length, List.of()));
    }

    private static boolean beginsWith(InputFile file, FileSlice whole, byte[] head) throws IOException {
        Optional<Decompression> compression = Compressions.of(file, whole);
        if (compression.isEmpty()) {
            return Arrays.equals(FileStreams.bytes(file, 0, head.length), head);
        }
        try (InputFile text = new DecompressedSlice(compression.get(), new WatchedFile("text", file, whole), whole)) {
            return Arrays.equals(FileStreams.bytes(text, 0, head.length), head);
        }
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record InMemory(byte[] bytes) implements InputFile {
        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            if (position >= bytes.length) {
                return -1;
            }
            int count = (int) Math.min(length, bytes.length - position);
            System.arraycopy(bytes, (int) position, target, offset, count);
            return count;
        }

        @Override
        public void close() {}
    }

    /** Batches need the class of their rows to be known. */
    private final class BatchPartWriter<R> extends PartWriter<R> implements BatchWriter {
        BatchPartWriter(OutputFile file, Opening opening) {
            super(file, opening);
        }

        @Override
        public void write(Column[] components, int[] rows, int count) throws IOException {
            writeBatch(components, rows, count);
        }

        @Override
        public int refusedRow() {
            return refusedRow;
        }
    }

    /** Writes a single record as a batch of one, at once, since it may be refused and its lists may be used again. */
    private class PartWriter<R> implements RecordWriter<Object, R> {
        private static final int[] ONLY_ROW = {0};

        private final OutputFile file;
        private final Opening opening;
        private final OutputStream out;
        private RowType<?> type = declared;
        private RowEncoding.Rows rows;
        /**
         * A row may be half written after a failure, so the file must fail even if the program catches the exception.
         */
        private Throwable failure;

        int refusedRow = -1;
        /** Null until the first single record. */
        private Column[] single;

        private boolean closed;

        PartWriter(OutputFile file, Opening opening) {
            this.opening = opening;
            this.file = file;
            this.out = FileStreams.appending(file);
        }

        @Override
        public void write(Object key, R value) throws IOException {
            requireIntact();
            try {
                if (value == null) {
                    throw new BadValue("it is null. Filter such values out");
                }
                if (type == null) {
                    type = checked(value.getClass());
                }
                if (!type.javaClass().isInstance(value)) {
                    throw new BadValue(
                            "it is a " + value.getClass().getName() + ", and the columns are those of " + type);
                }
                takeApart(value);
            } catch (RuntimeException e) {
                throw refusal(e);
            } catch (Error e) {
                failure = e;
                throw e;
            }
            writeBatch(single, ONLY_ROW, 1);
        }

        private void takeApart(R value) {
            if (single == null) {
                single = new Column[type.fields().size()];
                for (int i = 0; i < single.length; i++) {
                    single[i] = Column.of(type.classOf(i), 1);
                }
            }
            for (int i = 0; i < single.length; i++) {
                try {
                    single[i].set(0, type.get(value, i));
                } catch (BadValue e) {
                    throw e.in(type.fields().get(i).name());
                }
            }
        }

        void writeBatch(Column[] components, int[] batch, int count) throws IOException {
            requireIntact();
            try {
                rows().write(
                                components == single || rows().takesCompact()
                                        ? components
                                        : Column.asObjects(components, batch, count),
                                batch,
                                count);
            } catch (RefusedRow e) {
                refusedRow = batch[e.index()];
                throw refusal(e.problem());
            } catch (IOException | RuntimeException | Error e) {
                failure = e;
                throw e;
            }
        }

        private RuntimeException refusal(RuntimeException problem) {
            failure = problem;
            return problem instanceof BadValue
                    ? Advice.ON_TYPES.on(Advice.pass(
                            problem,
                            new IllegalArgumentException(
                                    "A row cannot be written as " + encoding.format() + ": " + problem.getMessage()
                                            + ".",
                                    problem.getCause())))
                    : problem;
        }

        private RowEncoding.Rows rows() throws IOException {
            if (rows == null) {
                rows = opening.open(type, out);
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
