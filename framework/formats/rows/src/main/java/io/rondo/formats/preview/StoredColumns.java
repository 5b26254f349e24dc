package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.formats.Avro;
import io.rondo.formats.Orc;
import io.rondo.formats.Parquet;
import io.rondo.formats.avro.AvroInput;
import io.rondo.formats.avro.AvroShape;
import io.rondo.formats.file.Note;
import io.rondo.formats.file.UntypedRows;
import io.rondo.formats.orc.OrcInput;
import io.rondo.formats.parquet.ParquetInput;
import io.rondo.formats.parquet.ParquetShape;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The columns of Avro, Parquet or ORC files. Their rows come from the readers that jobs use, as the types that are proposed. */
final class StoredColumns extends Sample {
    private final FileFormat format;
    private Shape.Struct columns;

    /** Each clause, and its sentence on the first file that has it. */
    private final Map<Note, Note> remarks = new LinkedHashMap<>();

    StoredColumns(FileFormat format, int rowsToShow) {
        super(rowsToShow);
        this.format = format;
    }

    @Override
    void add(InputFile file, FileSlice slice) throws Exception {
        Shape.Struct own = switch (format) {
            case PARQUET -> ParquetShape.of(file, clause -> remarks.putIfAbsent(clause, clause.in(slice.uri())));
            case ORC -> OrcInput.library().shape(file);
            default -> AvroShape.of(file, slice);
        };
        columns = columns == null ? own : (Shape.Struct) Shape.merge(columns, own);
        Shape.Struct readable = ReadableColumns.of(own, note -> {});
        if (!showsMore() || readable.members().isEmpty()) {
            return;
        }
        RowType<Object[]> type = UntypedRows.of(readable);
        InputFormat<Long, Object[]> input = switch (format) {
            case PARQUET -> new ParquetInput<>(type, Where.ALL);
            case ORC -> new OrcInput<>(type);
            default -> new AvroInput<>(type);
        };
        try (RecordReader<Long, Object[]> reader = input.open(file, slice)) {
            while (showsMore() && reader.next()) {
                shown.add(byName(readable, reader.value()));
            }
        }
    }

    private static Map<String, Object> byName(Shape.Struct struct, Object[] values) {
        Map<String, Object> row = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            Shape.Member member = struct.members().get(i);
            row.put(member.name(), named(member.shape(), values[i]));
        }
        return row;
    }

    /** The value with a map in place of each array that stands for a record. */
    private static Object named(Shape shape, Object value) {
        if (value instanceof Object[] values) {
            return byName((Shape.Struct) shape, values);
        } else if (value instanceof List<?> list) {
            return list.stream()
                    .map(element -> named(((Shape.ListOf) shape).element(), element))
                    .toList();
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, entry) -> entries.put(key, named(((Shape.MapOf) shape).value(), entry)));
            return entries;
        }
        return value;
    }

    @Override
    boolean wantsMore() {
        return true;
    }

    @Override
    Shape.Struct columns(boolean allFiles, Consumer<Note> notes) {
        remarks.values().forEach(notes);
        if (!allFiles) {
            notes.accept(Note.notice("The columns are those of the first " + Preview.MAX_FILES + " files."));
        }
        return columns;
    }

    @Override
    String input(String path) {
        return imports().get(0).getSimpleName() + ".rows(" + path + ", Row.class)";
    }

    @Override
    List<Class<?>> imports() {
        return List.of(
                switch (format) {
                    case PARQUET -> Parquet.class;
                    case ORC -> Orc.class;
                    default -> Avro.class;
                });
    }

    @Override
    TableLayout layout() {
        return new TableLayout(format);
    }
}
