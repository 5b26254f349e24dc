package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.List;

/** Reads a record, a list or a map from a text of JSON, such as a database's column. For one thread. */
public final class EmbeddedJson {
    private final JsonFactory parsers = JsonText.parsers();
    private final JsonObjects values = new JsonObjects(RowType.untyped(List.of()), new BitSet(), 1);

    /** Throws {@link BadValue} if the text is no JSON, or does not fit the type. */
    public Object read(String text, ColumnType type) {
        try (JsonParser parser = parsers.createParser(text)) {
            if (parser.nextToken() == null) {
                throw BadValue.mismatch("an empty text", type);
            }
            Object value = values.value(parser, type);
            if (parser.nextToken() != null) {
                throw BadValue.mismatch("more than one value of JSON", type);
            }
            return value;
        } catch (JsonProcessingException e) {
            throw JsonText.refusal(e, problem -> "the text is no JSON: " + problem);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
