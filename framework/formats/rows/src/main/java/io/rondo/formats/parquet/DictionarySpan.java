package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.Ranges.Span;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.PageType;

/**
 * Proves by a chunk's dictionary that all its values fit a type, as the texts of an enum or of a date must. No page of
 * data is decompressed.
 */
final class DictionarySpan {
    /** A larger dictionary saves little over checking the rows. */
    private static final int MAX_ENTRIES = 1 << 14;

    private DictionarySpan() {}

    /** What is known of the chunk's values. Empty if one may be bad, or if the dictionary does not have them all. */
    static Optional<Span> of(InputFile file, Footer footer, Footer.Chunk chunk, SchemaNode column, ScalarType type) {
        try {
            Pages pages = new Pages(file);
            pages.open(chunk);
            if (!pages.next() || pages.type != PageType.DICTIONARY_PAGE || pages.values > MAX_ENTRIES) {
                return Optional.empty();
            }
            Dictionary dictionary = new Dictionary(column, pages, new byte[0]);
            while (pages.next()) {
                if (pages.type == PageType.DICTIONARY_PAGE || !Dictionary.isUsedBy(pages.encoding)) {
                    return Optional.empty();
                }
            }
            boolean hasNull = column.repetition != FieldRepetitionType.REQUIRED
                    && ChunkStatistics.of(footer, chunk, column).nulls() != 0;
            boolean ordered = type.javaClass().isEnum() || type.kind() == ScalarType.Kind.DATE;
            TreeSet<Object> values = new TreeSet<>();
            for (int i = 0; i < dictionary.size(); i++) {
                Object value = type.convert(LogicalValues.of(column, dictionary.raw(i), dictionary.bytes, type));
                hasNull |= value == null;
                if (ordered && value != null) {
                    values.add(value);
                }
            }
            int kinds = Ranges.NOT_NULL | (hasNull ? Ranges.NULL : 0);
            return hasNull && !type.nullable()
                    ? Optional.empty()
                    : Optional.of(
                            values.isEmpty()
                                    ? new Span(kinds, null, null)
                                    : new Span(kinds, values.first(), values.last()));
        } catch (IOException | RuntimeException bad) {
            return Optional.empty(); // reading the rows reports it
        }
    }
}
