package io.rondo.cli.copy;

import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.io.Origin;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares copies with their sources, row by row. It writes to neither. */
public final class Comparison {
    /** Each table takes two of a job's stages. */
    private static final int TABLES_PER_JOB = 200;

    /**
     * What was found for one table.
     *
     * @param exists whether the target has the table
     * @param key the columns by which rows were paired; none if all their values were
     * @param missingColumns the source's columns that the copy lacks, which are left out of the rows' comparison
     */
    public record Result(
            String name,
            String target,
            boolean exists,
            List<String> key,
            List<String> missingColumns,
            Differences rows) {
        public boolean isEqual() {
            return exists && missingColumns.isEmpty() && rows.isEmpty();
        }
    }

    private record Subject(String target, boolean exists, TablePair pair) {
        Result with(Differences rows) {
            return new Result(pair.source().name(), target, exists, pair.key(), pair.missingColumns(), rows);
        }
    }

    private final CopyArguments given;
    private final List<Subject> subjects;

    private Comparison(CopyArguments given, List<Subject> subjects) {
        this.given = given;
        this.subjects = subjects;
    }

    /** Finds the columns of the copies, with the storages of this thread's job. */
    public static Comparison of(CopyArguments given, List<Transfer> transfers) {
        Optional<Tables> target = given.target();
        return new Comparison(
                given,
                Survey.orRefuse(
                        "input-unreadable",
                        "Cannot read " + target.map(Object::toString).orElse(given.to()),
                        () -> target.isPresent()
                                ? inTables(given, target.get(), transfers)
                                : inFiles(new CopiedFiles(given), transfers)));
    }

    private static List<Subject> inTables(CopyArguments given, Tables target, List<Transfer> transfers)
            throws Exception {
        List<String> names = ExistingTargets.among(transfers, target).stream()
                .map(Transfer::target)
                .toList();
        List<Table> copies = names.isEmpty() ? List.of() : target.describe(names);
        List<Subject> subjects = new ArrayList<>();
        for (Transfer transfer : transfers) {
            Optional<Table> copy = copies.stream()
                    .filter(table -> table.name().equals(transfer.target()))
                    .findFirst()
                    .map(table -> withDeclaredText(given, transfer.table(), table));
            if (copy.isPresent()) {
                copy = Optional.of(withSpellings(given, transfer.table(), copy.get()));
            }
            if (copy.isPresent() && !Location.isAddress(given.from())) {
                copy = Optional.of(withDocumentsAndBytes(copy.get(), target.typesOf(transfer.target())));
            }
            subjects.add(new Subject(transfer.target(), copy.isPresent(), new TablePair(transfer.table(), copy)));
        }
        return subjects;
    }

    /** A value that only text can hold, such as the date {@code infinity}, may be in the copy's database too. So may the bare number of a large object. */
    static Table withDeclaredText(CopyArguments given, Table source, Table copy) {
        Schema schema = copy.schema();
        if (given.from().startsWith(Location.JDBC) && given.to().startsWith(Location.JDBC)) {
            Map<String, String> names = new TablePair(source, Optional.of(copy)).columns();
            for (String column : given.declared(source)) {
                Class<?> type = source.schema().typeOf(column);
                if (names.containsKey(column)
                        && (type == String.class
                                || (type == Long.class && schema.typeOf(names.get(column)) == byte[].class))) {
                    schema = schema.with(names.get(column), type);
                }
            }
        }
        return copy.withSchema(schema);
    }

    /** Notes the columns that store a table's text in another form than their source, as {@link TablePair#spellingOf} reads it. */
    static Table withSpellings(CopyArguments given, Table source, Table copy) throws Exception {
        if (given.source().isEmpty() || !given.hasServer()) {
            return copy;
        }
        Map<String, Tables.Spelling> ofCopy = given.target().orElseThrow().spellings(copy.name());
        Map<String, Tables.Spelling> ofSource =
                ofCopy.isEmpty() ? Map.of() : given.source().get().spellings(source.name());
        Map<String, String> other = new HashMap<>();
        new TablePair(source, Optional.of(copy)).columns().forEach((name, inCopy) -> {
            Tables.Spelling spelling = ofCopy.get(inCopy);
            // Two columns of JSON agree as they are if their databases are of one kind. Padding depends on the length.
            boolean agrees = spelling == Tables.Spelling.JSON && ofSource.get(name) == spelling && given.hasOneKind();
            if (spelling != null && !agrees && source.schema().typeOf(name) == String.class) {
                other.put(inCopy, spelling.name());
            }
        });
        return copy.withDeclaredTypes(other);
    }

    /** A load from files goes by what such columns are declared as, whatever they hold. */
    private static Table withDocumentsAndBytes(Table copy, Schema declared) {
        Map<String, Shape.Member> special = new HashMap<>();
        Shapes.structOf(declared).members().stream()
                .filter(column -> column.shape().equals(Shape.Scalar.DOCUMENT)
                        || (OpenValues.is(column.shape(), byte[].class)
                                && copy.schema().typeOf(column.name()) == String.class)
                        || (OpenValues.is(column.shape(), Long.class)
                                && copy.schema().typeOf(column.name()) == byte[].class))
                .forEach(column -> special.put(column.name(), column));
        return copy.withSchema(Shapes.withMembers(
                copy.schema(),
                Shapes.structOf(copy.schema()).members().stream()
                        .map(column -> special.getOrDefault(column.name(), column))
                        .toList()));
    }

    private static List<Subject> inFiles(CopiedFiles files, List<Transfer> transfers) throws IOException {
        List<Subject> subjects = new ArrayList<>();
        for (Transfer transfer : transfers) {
            boolean exists = CopiedFiles.exist(transfer.target());
            subjects.add(new Subject(
                    transfer.target(),
                    exists,
                    new TablePair(transfer.table(), exists ? files.describe(transfer) : Optional.empty())));
        }
        return subjects;
    }

    public List<Result> run(Jobs jobs) throws JobFailed, InterruptedException {
        String from = given.from();
        String to = given.to();
        List<String> options = given.options();
        List<Result> results = new ArrayList<>();
        for (int first = 0; first < subjects.size(); first += TABLES_PER_JOB) {
            List<Subject> some = subjects.subList(first, Math.min(subjects.size(), first + TABLES_PER_JOB));
            List<String> pairs =
                    some.stream().map(subject -> subject.pair().pack()).toList();
            Map<Integer, Differences> found = new HashMap<>();
            jobs.collect(plan -> define(plan.name("compare"), new CopyArguments(from, to, options), pairs))
                    .forEach(rows -> found.put(rows.table(), rows));
            for (int table = 0; table < some.size(); table++) {
                results.add(some.get(table).with(found.getOrDefault(table, Differences.ofEmpty(table))));
            }
        }
        return results;
    }

    private static Dataset<Integer, Differences> define(Plan plan, CopyArguments given, List<String> pairs) {
        Optional<Tables> source = given.source();
        Optional<Tables> target = given.target();
        List<Dataset<RowDigests.Key, RowDigests.Balance>> sides = new ArrayList<>();
        for (int table = 0; table < pairs.size(); table++) {
            TablePair pair = TablePair.unpack(pairs.get(table));
            Origin<Long, Row> original =
                    source.isPresent() ? source.get().read(pair.source()) : Rows.input(given.from(), pair.source());
            sides.add(Rows.of(plan.read(original))
                    .dataset()
                    .map(new RowDigests(given, table, pair, true))
                    .stateless());
            if (pair.copy().isPresent()) {
                Table copy = pair.copy().get();
                Origin<Long, Row> copied =
                        target.isPresent() ? target.get().read(copy) : new CopiedFiles(given).input(copy);
                sides.add(plan.read(copied)
                        .map(new RowDigests(given, table, pair, false))
                        .stateless());
            }
        }
        return sides.stream()
                .reduce(Dataset::union)
                .orElseThrow()
                .fold(RowDigests.Balance::plus)
                .mapWithKey(Differences::of)
                .keyBy(Differences::table)
                .fold(Differences::plus);
    }
}
