package io.rondo.formats.table;

import java.util.List;

/**
 * What is known of a table when a job is submitted.
 *
 * @param name as text, without quotes
 * @param key the columns of its primary key; none if it has none
 * @param layout what else its reader must know, such as a file's dialect, in words of that reader's choice
 */
public record Table(String name, Schema schema, List<String> key, List<String> layout) {
    public Table {
        key = List.copyOf(key);
        layout = List.copyOf(layout);
    }

    public Table(String name, Schema schema, List<String> key) {
        this(name, schema, key, List.of());
    }

    public Table withName(String other) {
        return new Table(other, schema, key, layout);
    }

    public Table withSchema(Schema other) {
        return new Table(name, other, key, layout);
    }
}
