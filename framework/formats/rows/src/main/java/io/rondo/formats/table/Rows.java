package io.rondo.formats.table;

import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.io.Destination;
import io.rondo.engine.data.bytecode.Stateless;
import io.rondo.engine.data.codec.ColumnFunction;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.ProjectionSteps;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.formats.file.Note;
import io.rondo.formats.preview.TableLayout;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * A dataset whose columns are found when the job is submitted. Each step returns a new one, and throws an {@link
 * IllegalPlan} that lists the columns if it is given a wrong name.
 *
 * <pre>{@code
 * Rows.read(plan, "sales.csv")
 *         .withColumn("gross", Double.class, row -> row.get("net", Double.class) * 1.2)
 *         .drop("note")
 *         .write(Parquet.rows("sales"));
 * }</pre>
 */
public final class Rows {
    private final Dataset<?, Row> dataset;
    private final Schema schema;

    private Rows(Dataset<?, Row> dataset, Schema schema) {
        this.dataset = dataset;
        this.schema = schema;
    }

    /** Reads a file, a directory or a pattern, whose format and columns are found. A column stays text unless a type keeps all its values. */
    public static Rows read(Plan plan, String path) {
        return read(plan, path, "");
    }

    /**
     * Reads a part of each file.
     *
     * @param part a sheet, a table or a range of workbooks, or the path to the rows of JSON, such as {@code data.items}
     */
    public static Rows read(Plan plan, String path, String part) {
        return of(plan.read(input(path, describe(plan, path, part))));
    }

    /**
     * The same with columns that are guessed from so many rows. An empty part is found.
     *
     * @since 0.8.0
     */
    public static Rows read(Plan plan, String path, String part, int sampleRows) {
        return of(plan.read(input(path, describe(plan, path, part, sampleRows))));
    }

    /** Reads a table of a database or of Iceberg. Its name is text, not SQL. */
    public static Rows read(Plan plan, Tables tables, String name) {
        return of(plan.read(tables.read(atSubmission(
                plan,
                name + " of " + tables,
                settings -> tables.describe(List.of(name)).get(0)))));
    }

    /** Finds the format and the columns of files, once for the job. */
    public static Table describe(Plan plan, String path) {
        return describe(plan, path, "");
    }

    /** Finds the columns of a {@linkplain #read(Plan, String, String) part} of files, once for the job. */
    public static Table describe(Plan plan, String path, String part) {
        return describe(plan, path, part, OptionalInt.empty());
    }

    /**
     * The same with columns that are guessed from so many rows.
     *
     * @since 0.8.0
     */
    public static Table describe(Plan plan, String path, String part, int sampleRows) {
        if (sampleRows < 1 || sampleRows == Integer.MAX_VALUE) {
            throw new IllegalPlan("A sample cannot have " + sampleRows + " rows. Give a number such as 1_000_000.");
        }
        return describe(plan, path, part, OptionalInt.of(sampleRows));
    }

    private static Table describe(Plan plan, String path, String part, OptionalInt sample) {
        return atSubmission(
                plan,
                path + " " + part + (sample.isPresent() ? " in " + sample.getAsInt() + " rows" : ""),
                settings -> FileTable.describe(path, Optional.empty(), sample, part, settings, Note::tell));
    }

    /** An input of files such as {@link #describe} has seen. The table may have been given other types since. */
    public static Input<Long, Row> input(String path, Table table) {
        if (table.layout().isEmpty()) {
            throw new IllegalPlan("The table " + table.name() + " has no format of files. Get one from Rows.describe.");
        }
        return TableLayout.of(table.layout()).input(table.schema().rowClass()).at(path);
    }

    private static Table atSubmission(Plan plan, String subject, Function1<Map<String, String>, Table> finder) {
        String text = Plans.atSubmission(plan, subject, settings -> {
            try {
                return new TableText.Writer().add(finder.apply(settings)).text();
            } catch (Exception e) {
                throw new IllegalPlan("Cannot find the columns of " + subject.strip() + ": " + e.getMessage(), e);
            }
        });
        return new TableText.Reader(text).table();
    }

    /** The rows of a dataset of records, or of one that has kept the rows of {@link #dataset}, as a sort does. */
    public static Rows of(Dataset<?, ?> dataset) {
        Class<?> type = Plans.lazyTypes(dataset).rawValueClass();
        if (type == Row.class) {
            throw new IllegalPlan(
                    "A function has made these rows, so their columns are unknown. Give their schema: Rows.of(dataset, schema).");
        }
        Schema schema = Schema.of(type);
        return spelt(converted(dataset, type, schema.rowClass()), schema);
    }

    /** The rows that a function returns, as it gets them from {@link Schema#row}. One of another schema fails the job. */
    public static Rows of(Dataset<?, Row> dataset, Schema schema) {
        return of(dataset.map(new ColumnFunction(
                schema.rowClass(),
                List.of(),
                Set.of(),
                Optional.empty(),
                new Cast(schema, new ConcurrentHashMap<>()))));
    }

    /** Equal schemas have different classes if their readers differ. */
    private record Cast(Schema schema, Map<Class<?>, RowConversion> conversions)
            implements BinaryOperator<Object>, Stateless {
        @Override
        public Object apply(Object row, Object unused) {
            return schema.rowClass().isInstance(row)
                    ? row
                    : conversions
                            .computeIfAbsent(row.getClass(), this::conversionFrom)
                            .apply(row, null);
        }

        private RowConversion conversionFrom(Class<?> type) {
            if (!Schema.of(type).equals(schema)) {
                throw schema.refusal("A row has another schema: " + Schema.of(type));
            }
            return RowConversion.byName(RowType.of(type), RowType.of(schema.rowClass()));
        }
    }

    public Schema schema() {
        return schema;
    }

    /** For all other steps, such as groups, joins and sorts. */
    public Dataset<?, Row> dataset() {
        return dataset;
    }

    /** The rows as records, whose components are matched and converted as when a file is read. */
    public <R> Dataset<?, R> as(Class<R> type) {
        try {
            return converted(dataset, schema.rowClass(), type);
        } catch (BadValue e) {
            throw schema.refusal("The rows do not fit " + type.getSimpleName() + ": " + e.getMessage());
        }
    }

    public Rows filter(Function1<? super Row, Boolean> test) {
        return new Rows(dataset.filter(test), schema);
    }

    /** Only these columns, in this order. */
    public Rows select(String... columns) {
        return conform(schema.select(List.of(columns)));
    }

    public Rows drop(String... columns) {
        List<String> kept = new ArrayList<>(schema.names());
        kept.removeAll(schema.select(List.of(columns)).names());
        return conform(schema.select(kept));
    }

    public Rows rename(String column, String name) {
        return project(schema.rename(column, name), schema.names(), -1, Optional.empty());
    }

    /** Adds a column at the end, or replaces the one of this name. It has one of the types of {@link Schema#with}. */
    @SuppressWarnings("unchecked")
    public <T> Rows withColumn(String column, Class<T> type, Function1<? super Row, ? extends T> value) {
        Schema result = schema.with(column, type);
        return project(
                result, result.names(), result.positionOf(column), Optional.of((Function1<Object, Object>) value));
    }

    /** The rows in another schema. Columns of the same name are converted to its types, and its other columns are null. */
    public Rows conform(Schema other) {
        return other.hasClassOf(schema) ? this : project(other, other.names(), -1, Optional.empty());
    }

    /**
     * The same rows, whose columns an append may add to its target.
     *
     * @param plan the one that reads the rows
     */
    public Rows withOptionalColumns(Plan plan) {
        return Plans.isKnownToSubmitter(plan, JobPlan.OPTIONAL_COLUMNS) ? conform(Shapes.allOptional(schema)) : this;
    }

    /** These rows and others, with the columns of both. Those that a side lacks are null, and a shared one must have one type. */
    public Rows union(Rows other) {
        Schema both = schema;
        for (Shape.Member member : other.schema.members()) {
            String type = Shapes.describe(member.shape());
            if (!schema.names().contains(member.name())) {
                both = both.with(member.name(), member.shape());
            } else if (!type.equals(Shapes.describe(
                    schema.members().get(schema.positionOf(member.name())).shape()))) {
                throw schema.refusal("The column " + member.name() + " of the other rows has the type " + type
                        + ". Convert one side with conform");
            }
        }
        both = Shapes.lenient(both);
        return new Rows(conform(both).withoutKeys().union(other.conform(both).withoutKeys()), both);
    }

    private Dataset<Void, Row> withoutKeys() {
        return dataset.keyBy(row -> null);
    }

    /** The rows under keys that are rows of these columns, for groups and joins. The sides of a join need equal schemas of keys. */
    @SuppressWarnings("unchecked")
    public Dataset<Row, Row> keyBy(List<String> columns) {
        Schema key = Shapes.schemaOf(Shapes.bare(schema.select(columns).members()));
        var keys = RowConversion.byName(RowType.of(schema.rowClass()), RowType.of(key.rowClass()));
        return (Dataset<Row, Row>) (Dataset<?, Row>) dataset.keyBy(keys.asFunction(Optional.empty()));
    }

    /** @param directories the columns by whose values the rows go to directories; usually none */
    public Rows write(Output<Object, Record> files, String... directories) {
        dataset.write(files, directories);
        return this;
    }

    /** Writes to a table, whose sink is made for the class of the rows: {@code write(type -> shop.table("sales", type))}. */
    public Rows write(Function<Class<Row>, ? extends Destination<Object, Row>> sink) {
        dataset.write(sink.apply(schema.rowClass()));
        return this;
    }

    private Rows project(
            Schema result, List<String> origins, int computed, Optional<Function1<Object, Object>> computation) {
        int[] sources = origins.stream().mapToInt(schema::find).toArray();
        if (computed >= 0) {
            sources[computed] = ColumnFunction.NONE;
        }
        var projection = new RowProjection(schema, Shapes.lenient(result), sources, computed, computation);
        return spelt(ProjectionSteps.add(dataset, projection), projection.to);
    }

    private static Rows spelt(Dataset<?, Row> dataset, Schema schema) {
        return new Rows(dataset, schema).conform(Shapes.spelt(schema));
    }

    @SuppressWarnings("unchecked")
    private static <R> Dataset<?, R> converted(Dataset<?, ?> dataset, Class<?> from, Class<R> to) {
        return (Dataset<?, R>)
                (from == to
                        ? dataset
                        : dataset.map(RowConversion.byName(RowType.of(from), RowType.of(to))
                                .asFunction(Optional.empty())));
    }
}
