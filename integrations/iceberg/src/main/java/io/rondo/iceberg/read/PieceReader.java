package io.rondo.iceberg.read;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.executed.io.SplitReader;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.formats.parquet.ParquetInput;
import io.rondo.formats.parquet.TableColumn;
import io.rondo.formats.parquet.TableView;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.read.TableSplit.Constant;
import io.rondo.iceberg.read.TableSplit.Field;
import io.rondo.iceberg.read.TableSplit.Piece;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Reads the pieces of a split as the engine reads slices of Parquet files, and so in batches where it can. */
final class PieceReader<R> implements InputFormat<Long, R> {
    private final TableSplit split;
    private final ParquetInput<R> parquet;
    private final StorageIo files;
    private final EqualityDeletes equal;

    /** By identity, since a table may list one file twice, with different deletes. */
    private final IdentityHashMap<FileSlice, Piece> pieces = new IdentityHashMap<>();

    private PieceReader(TableSplit split, ParquetInput<R> parquet, StorageIo files) {
        this.split = split;
        this.parquet = parquet;
        this.files = files;
        this.equal = new EqualityDeletes(files, split.mapsNames());
    }

    @SuppressWarnings("unchecked")
    static <R> RecordReader<Long, R> of(TableSplit split, ParquetInput<R> parquet, Class<R> type, StorageIo files) {
        PieceReader<R> format = new PieceReader<>(split, parquet, files);
        List<FileSlice> slices = new ArrayList<>();
        for (Piece piece : split.pieces()) {
            FileSlice slice =
                    new FileSlice(piece.location(), "", piece.start(), piece.length(), piece.fileLength(), List.of());
            slices.add(slice);
            format.pieces.put(slice, piece);
        }
        RecordReader<?, ?> reader = SplitReader.of(
                new InputPlan<>(new Input<>(List.of(), format, Long.class, type)),
                new InputSplit(0, slices),
                slice -> open(files, slice));
        return (RecordReader<Long, R>) reader;
    }

    /** Opens a file that must be as the table's manifest describes it. */
    static InputFile open(StorageIo files, FileSlice listed) throws IOException {
        InputFile file;
        try {
            file = files.open(listed.uri());
        } catch (NoSuchFileException e) {
            throw new UnreadableInput("The table's file " + listed.uri() + " is missing. Its snapshot may have"
                    + " expired, or this machine does not see the table's directory.");
        }
        if (file.length() != listed.fileLength()) {
            try (file) {
                throw new UnreadableInput("The table's file " + listed.uri() + " has " + file.length()
                        + " bytes, but had " + listed.fileLength() + " when it was added.");
            }
        }
        return file;
    }

    @Override
    public RecordReader<Long, R> open(InputFile file, FileSlice slice) throws IOException {
        Piece piece = pieces.get(slice);
        return parquet.through(view(split.fields(), split.mapsNames(), piece, DeletedRows.of(piece, files, equal)))
                .open(file, slice);
    }

    static TableView view(List<Field> all, boolean mapsNames, Piece piece, BitSet deleted) {
        List<TableColumn> columns = new ArrayList<>();
        for (Iterator<Field> fields = all.iterator(); fields.hasNext(); ) {
            columns.add(column(fields, piece));
        }
        return new TableView(columns, mapsNames, deleted);
    }

    /** Iceberg's order is: the column of that id, the partition's value, the column of a mapped name, the default. */
    private static TableColumn column(Iterator<Field> fields, Piece piece) {
        Field field = fields.next();
        List<TableColumn> members = new ArrayList<>();
        while (members.size() < field.members()) {
            members.add(column(fields, piece));
        }
        Optional<Constant> constant = piece.partition().stream()
                .filter(each -> each.id() == field.id())
                .findFirst();
        Optional<Value> absent = constant.isPresent() ? constant.get().value() : field.initial();
        return new TableColumn(
                field.id(),
                field.name(),
                constant.isPresent() ? List.of() : field.storedNames(),
                absent.map(Value::asStored).orElse(null),
                members);
    }

    @Override
    public boolean splittable() {
        return true;
    }

    @Override
    public String name() {
        return parquet.name();
    }
}
