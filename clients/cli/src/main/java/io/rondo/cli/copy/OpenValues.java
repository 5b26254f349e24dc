package io.rondo.cli.copy;

import static io.rondo.formats.shape.Shape.Scalar.DOCUMENT;

import io.rondo.base.text.ShellWords;
import io.rondo.command.Command.UsageException;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.json.EmbeddedJson;
import io.rondo.formats.preview.Examples;
import io.rondo.formats.preview.FileFormat;
import io.rondo.formats.row.Losses;
import io.rondo.formats.row.TargetForm;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import io.rondo.formats.shape.Shape.Scalar;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Settles how documents, bytes and times reach a database, where their column's type leaves that open, and tells the user what
 * it assumes. As in {@link TargetTypes}, a table that the copy has created changes nothing here.
 */
final class OpenValues {
    static final Scalar TIME = new Scalar(String.class, TargetForm.TIME, 0, 0);

    private static final Scalar TEXT = new Scalar(String.class);

    /** JSON has escapes of its own. */
    private static final Pattern ESCAPE = Pattern.compile("^(?![{\\[\"])[^\\\\]*+\\\\[tnr0\\\\]");

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Pattern AS_IN_SQLITE =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d|(\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d:\\d\\d(\\.\\d*[1-9])?");

    private final CopyArguments given;
    private final Tables target;
    private final Examples examples;
    private final boolean ofJson;
    private final CsvOptions dialect;
    private final List<String> assumptions = new ArrayList<>();
    private final EmbeddedJson json = new EmbeddedJson();

    private final TargetZone zone;

    /** @param files empty if the source is a database or a catalog */
    OpenValues(CopyArguments given, Tables target, Optional<FileTable.Found> files, TargetZone zone) {
        this.zone = zone;
        this.given = given;
        this.target = target;
        this.examples = files.map(FileTable.Found::examples).orElseGet(Examples::new);
        this.ofJson = files.filter(found -> found.layout().format() == FileFormat.JSON)
                .isPresent();
        this.dialect = files.map(found -> found.layout().options()).orElse(CsvOptions.DEFAULT);
    }

    /** The notices so far. Each may concern a copy that is right. */
    List<String> assumptions() {
        return assumptions;
    }

    /**
     * @param guessed the source as its sample shows it
     * @param typed the same with the target's types
     * @param twins the target's columns, by the source's names
     */
    Table settled(Table guessed, Table typed, Map<String, Member> twins) throws Exception {
        Set<String> declared = given.declared(guessed);
        List<Member> guesses = Shapes.structOf(guessed.schema()).members();
        List<Member> members = new ArrayList<>(Shapes.structOf(typed.schema()).members());
        Map<String, String> newTypes = new HashMap<>();
        for (int i = 0; i < members.size(); i++) {
            Member column = members.get(i);
            String name = column.name();
            Shape guess = guesses.get(i).shape();
            Optional<Shape> wanted = Optional.ofNullable(twins.get(name)).map(Member::shape);
            Optional<Shape> shape = declared.contains(name)
                    ? Optional.<Shape>of(TIME).filter(any -> isLocalInstant(column, wanted))
                    : wanted.filter(OpenValues::isBinary).isPresent()
                            ? asBytes(name, guess, wanted.get())
                            : asText(name, guess, wanted);
            if (shape.isPresent()) {
                members.set(i, new Member(name, shape.get(), column.optional()));
            }
            if (shape.equals(Optional.of(DOCUMENT))) {
                target.documentType().ifPresent(type -> newTypes.put(name, type));
            } else if (shape.isPresent() && declared.contains(name)) {
                target.instantType().ifPresent(type -> newTypes.put(name, type));
            }
        }
        return typed.withSchema(Shapes.withMembers(typed.schema(), members)).withDeclaredTypes(newTypes);
    }

    private boolean isPostgres() {
        return given.to().startsWith("jdbc:postgresql:");
    }

    /** Whether a column that is declared as instants has times that need the sink's zone. */
    private boolean isLocalInstant(Member column, Optional<Shape> wanted) {
        return column.shape().equals(new Scalar(Instant.class))
                && wanted.map(this::shifts).orElse(given.shiftsTimes() && isPostgres())
                && hasLocalText(column.name());
    }

    /** The shape in which a column is passed on as the file spells it; empty if it is converted. */
    private Optional<Shape> asText(String name, Shape guess, Optional<Shape> wanted) throws Exception {
        if (guess.equals(DOCUMENT)) {
            if (ofJson && wanted.equals(Optional.of(DOCUMENT)) && hasQuotedDocuments(name)) {
                return Optional.of(TEXT);
            }
            return wanted.filter(type -> !is(type, String.class)).isPresent()
                    ? Optional.empty()
                    : Optional.of(DOCUMENT);
        } else if (guess instanceof Scalar) {
            if (wanted.equals(Optional.of(DOCUMENT))) {
                return ofJson && hasOwnStrings(name)
                        ? Optional.of(DOCUMENT)
                        : Optional.of(guess).filter(TEXT::equals);
            }
            return !TargetTypes.hasDate(guess) && wanted.isPresent() && isLeftToSink(name, guess, wanted.get())
                    ? Optional.of(TIME)
                    : Optional.empty();
        }
        Shape element = guess instanceof Shape.ListOf list ? list.element() : guess;
        boolean isArray = wanted.map(Shape.ListOf.class::isInstance)
                .orElse(element instanceof Scalar && !element.equals(DOCUMENT) && isPostgres());
        if (!isArray) {
            return Optional.of(DOCUMENT);
        } else if (element instanceof Scalar
                && !TargetTypes.hasDate(element)
                && wanted.filter(this::shifts).isPresent()) {
            return Optional.of(new Shape.ListOf(TIME));
        }
        return guess instanceof Shape.ListOf && (element instanceof Shape.Struct || element instanceof Shape.MapOf)
                ? Optional.of(new Shape.ListOf(DOCUMENT))
                : Optional.empty();
    }

    /** SQLite exports a column of JSON as strings that hold its text, apart from its numbers. */
    private boolean hasQuotedDocuments(String name) {
        List<String> texts = examples.textsOf(name);
        return !hasNestedValues(name) && !texts.isEmpty() && texts.stream().allMatch(OpenValues::opensJson);
    }

    private boolean hasNestedValues(String name) {
        return examples.of(name).stream().anyMatch(value -> value instanceof Map || value instanceof List);
    }

    private static boolean opensJson(String text) {
        return text.matches("(?s)\\s*[{\\[\"].*");
    }

    /** Whether the strings of a column are values of JSON. Exports often have a document's text in a string instead. */
    private boolean hasOwnStrings(String name) {
        List<String> bare =
                examples.textsOf(name).stream().filter(text -> !opensJson(text)).toList();
        if (hasNestedValues(name)
                || (bare.size() == examples.textsOf(name).size()
                        && bare.stream().anyMatch(text -> json.canonical(text).isEmpty()))) {
            return true;
        } else if (!bare.isEmpty()) {
            assumptions.add(
                    "The strings of the column " + name
                            + " are taken for the text of JSON, so \"7\" becomes the number 7. Write a string as \"\\\"7\\\"\".");
        }
        return false;
    }

    /** A sink gives times their zone, and gives the server those that Rondo cannot read. */
    private boolean isLeftToSink(String name, Shape guess, Shape wanted) throws Exception {
        if (!TargetTypes.hasDate(wanted) || !given.hasServer()) {
            return false;
        }
        return shifts(wanted)
                || (is(guess, String.class)
                        && ((examples.isPartial() && examples.of(name).isEmpty())
                                || target.readsOtherTime(examples.textsOf(name))));
    }

    private boolean shifts(Shape wanted) {
        return given.shiftsTimes() && is(elementOf(wanted), Instant.class);
    }

    /** Names the columns of an existing table in which the file's spelling may not mean what the table will hold. */
    void tellOfSpellings(Table source, Map<String, Member> twins) {
        List<Member> open = new ArrayList<>(Shapes.structOf(source.schema()).members());
        Set<String> declared = given.declared(source);
        open.removeIf(column -> declared.contains(column.name()));
        List<Member> texts =
                open.stream().filter(column -> column.shape().equals(TEXT)).toList();
        boolean quotes = !"none".equals(dialect.others().get("quote"));
        if (!quotes && dialect.nullText().matches("\\w+")) {
            tell(
                    texts,
                    examples::hasNull,
                    "The word " + dialect.nullText()
                            + " is read as null in %s, even where it was a text, since the file has no quotes to tell them apart.");
        } else if (!ofJson) {
            for (String word : List.of("NULL", "\\N")) {
                tell(
                        texts,
                        has(word::equals),
                        "The word " + word + " stays text in %s. If it means null, give -D "
                                + ShellWords.quoted("rondo.csv=null=" + word) + ".");
            }
        }
        if (!ofJson && !dialect.others().containsKey("backslash-escapes")) {
            tell(
                    texts,
                    has(ESCAPE.asPredicate()),
                    "Backslashes stay as they are in %s. If they are escapes, as in a database's export, give -D rondo.csv='quote=none backslash-escapes'.");
        }
        if (!given.hasServer()) {
            tell(
                    open.stream()
                            .filter(column ->
                                    TargetTypes.hasDate(column.shape()) || is(column.shape(), LocalTime.class))
                            .toList(),
                    has(AS_IN_SQLITE.asMatchPredicate().negate()),
                    "SQLite compares times as text, and those in %s are respelt as 2024-03-05 14:30:00. To keep the file's spelling, give --type COLUMN=String.");
            tell(
                    texts.stream()
                            .filter(column -> !twins.containsKey(column.name()))
                            .toList(),
                    has(NUMBER.asMatchPredicate()),
                    "The numbers in %s are written as text, as its other values are.");
        }
    }

    /** Tests whether the sample has such a value in a column. */
    private Predicate<String> has(Predicate<String> value) {
        return name -> examples.of(name).stream().map(Object::toString).anyMatch(value);
    }

    private void tell(List<Member> columns, Predicate<String> test, String notice) {
        List<String> names = columns.stream().map(Member::name).filter(test).toList();
        if (!names.isEmpty()) {
            assumptions.add(
                    notice.formatted((names.size() == 1 ? "the column " : "the columns ") + String.join(", ", names)));
        }
    }

    /** Empty for the text of an array as PostgreSQL prints it, which the server reads. */
    private Optional<Shape> asBytes(String name, Shape guess, Shape wanted) {
        String form = TargetForm.ofBytesLike(
                        elementsOf(name).map(Object::toString).toList())
                .orElseThrow(() -> new UsageException(
                        "The values of " + name
                                + " may be hexadecimal digits or Base64, and their column is binary. For digits,"
                                + " write \\x before each value. For Base64, give --type "
                                + ShellWords.quoted(name + "=byte[]")
                                + ". To store the text itself, give --type " + ShellWords.quoted(name + "=String")
                                + ".",
                        null));
        Shape bytes = new Scalar(byte[].class, form, 0, 0);
        if (wanted instanceof Scalar) {
            return Optional.of(bytes);
        }
        return guess instanceof Scalar ? Optional.empty() : Optional.of(new Shape.ListOf(bytes));
    }

    /** Whether {@link #check} needs the target's types, although those of the source are no guess. */
    boolean dependsOnTarget(Table source) {
        return Shapes.structOf(source.schema()).members().stream()
                .map(Member::shape)
                .anyMatch(shape -> (!zone.remark().isEmpty() && isLocal(shape)) || mayBeLargeObject(shape));
    }

    private boolean mayBeLargeObject(Shape shape) {
        return is(shape, byte[].class) && given.from().startsWith("jdbc:postgresql:") && given.hasServer();
    }

    /** Refuses the columns whose values would not arrive as they were meant. */
    void check(Table source, Map<String, Member> twins) {
        for (Member column : Shapes.structOf(source.schema()).members()) {
            String name = column.name();
            Shape own = column.shape();
            Optional<Shape> wanted = Optional.ofNullable(twins.get(name)).map(Member::shape);
            if (mayBeLargeObject(own) && is(wanted.orElse(own), Long.class)) {
                throw new UsageException(
                        "The column " + name + " of " + source.name()
                                + " has bytes or large objects, and that of its target has numbers."
                                + " Give the target's column a binary type. To copy only the numbers of large objects, give --type "
                                + ShellWords.quoted(name + "=Long") + ".",
                        null);
            }
            // A new column for instants has a zone only in PostgreSQL.
            Shape stored = wanted.orElse(own.equals(TIME) ? new Scalar(Instant.class) : own);
            if (is(elementOf(stored), Instant.class)
                    && (wanted.isPresent() || isPostgres())
                    && (isLocal(own) || hasLocalText(name))) {
                zone.require(name, source.name()).ifPresent(assumptions::add);
                if (given.shiftsTimes() && !isLocal(own) && !is(elementOf(own), String.class)) {
                    throw new UsageException(
                            "The type of " + name + " reads times without a zone as UTC, and not in "
                                    + given.timeZone().orElseThrow()
                                    + ". Give it the type LocalDateTime, for a table whose column has a zone. To keep UTC, give --time-zone UTC.",
                            null);
                }
            }
        }
    }

    /** The sample's values of a column, or their elements if they are lists. */
    private Stream<Object> elementsOf(String name) {
        return examples.of(name).stream()
                .<Object>flatMap(value -> value instanceof List<?> elements ? elements.stream() : Stream.of(value))
                .filter(Objects::nonNull);
    }

    private boolean hasLocalText(String name) {
        return elementsOf(name)
                .anyMatch(value -> value instanceof String text
                        && text.chars().anyMatch(Character::isDigit)
                        && !Losses.hasZone(text));
    }

    static boolean isLocal(Shape shape) {
        return is(elementOf(shape), LocalDateTime.class) || is(elementOf(shape), LocalDate.class);
    }

    static boolean isBinary(Shape shape) {
        return is(elementOf(shape), byte[].class);
    }

    /** That of a list's elements, or else the shape itself. */
    static Shape elementOf(Shape shape) {
        return shape instanceof Shape.ListOf list ? list.element() : shape;
    }

    static boolean is(Shape shape, Class<?> type) {
        return shape instanceof Scalar scalar && scalar.type() == type;
    }
}
