package io.rondo.formats.table;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Internal;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What is known of a table when a job is submitted. Immutable. */
public final class Table {
    private final String name;
    private final Schema schema;
    private final List<String> key;
    private final List<String> layout;
    private final Map<String, String> declaredTypes;

    public Table(String name, Schema schema, List<String> key) {
        this(name, schema, key, List.of());
    }

    Table(String name, Schema schema, List<String> key, List<String> layout) {
        this(name, schema, key, layout, Map.of());
    }

    private Table(
            String name, Schema schema, List<String> key, List<String> layout, Map<String, String> declaredTypes) {
        this.declaredTypes = Map.copyOf(declaredTypes);
        this.name = name;
        this.schema = schema;
        this.key = List.copyOf(key);
        this.layout = List.copyOf(layout);
    }

    /** Packs tables into one word without commas, so that a client can pass them to its program as an argument. */
    public static String encode(List<Table> tables) {
        var out = new TableText.Writer();
        return out.list(tables, out::add).declaredTypes(tables).text();
    }

    /** The tables that {@link #encode} has packed. */
    public static List<Table> decode(String text) {
        try {
            var in = new TableText.Reader(text);
            return in.withDeclaredTypes(in.list(in::table));
        } catch (RuntimeException e) {
            throw new IllegalPlan("The text is not from Table.encode, or is cut short.", e);
        }
    }

    /** As text, without quotes. */
    public String name() {
        return name;
    }

    public Schema schema() {
        return schema;
    }

    /** The columns of its primary key; none if it has none. */
    public List<String> key() {
        return key;
    }

    /** The format and dialect of its files; empty if it has none. */
    List<String> layout() {
        return layout;
    }

    public Table withName(String other) {
        return new Table(other, schema, key, layout, declaredTypes);
    }

    public Table withSchema(Schema other) {
        return new Table(name, other, key, layout, declaredTypes);
    }

    /** The {@linkplain Tables#declaredTypes types} that its columns keep in a database of their source's kind. */
    @Internal
    public Map<String, String> declaredTypes() {
        return declaredTypes;
    }

    @Internal
    public Table withDeclaredTypes(Map<String, String> types) {
        return new Table(name, schema, key, layout, types);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Table that
                && name.equals(that.name)
                && schema.equals(that.schema)
                && key.equals(that.key)
                && layout.equals(that.layout)
                && declaredTypes.equals(that.declaredTypes);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, schema, key, layout);
    }

    @Override
    public String toString() {
        return name + " (" + schema + ")";
    }
}
