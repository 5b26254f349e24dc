package io.rondo.cli.copy;

import io.rondo.base.log.Warnings;
import io.rondo.base.text.ShellWords;
import io.rondo.command.Command.UsageException;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.json.EmbeddedJson;
import io.rondo.formats.preview.Examples;
import io.rondo.formats.preview.FileFormat;
import io.rondo.formats.row.Losses;
import io.rondo.formats.row.StoredValues;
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
import java.util.Base64;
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
    static final Scalar DOCUMENT = Shape.DOCUMENT;

    static final Scalar TIME = new Scalar(String.class, TargetForm.TIME, 0, 0);

    private static final Scalar TEXT = new Scalar(String.class);

    /** Words and digests have the letters of Base64 too. */
    private static final Pattern PLAIN = Pattern.compile("[A-Z]?[a-z]*|(?:[0-9a-f]{8})+|(?:[0-9A-F]{8})+");

    private static final Pattern HEXADECIMAL = Pattern.compile("0x\\p{XDigit}*|[xX]'\\p{XDigit}*'");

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

    /** Null until the database is asked; empty for UTC. */
    private String zone;

    /** @param files empty if the source is a database or a catalog */
    OpenValues(CopyArguments given, Tables target, Optional<FileTable.Found> files) {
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
            Optional<Shape> shape = declared.contains(name) ? Optional.empty() : asText(name, guess, wanted);
            if (shape.isPresent()) {
                members.set(i, new Member(name, shape.get(), column.optional()));
            }
            if (shape.equals(Optional.of(DOCUMENT))) {
                target.documentType().ifPresent(type -> newTypes.put(name, type));
            }
            if (wanted.isPresent() && isBinary(wanted.get()) && !declared.contains(name)) {
                tellOfBytes(name);
            }
        }
        return typed.withSchema(Shapes.withMembers(typed.schema(), members)).withDeclaredTypes(newTypes);
    }

    /** The shape in which a column is passed on as the file spells it; empty if it is converted. */
    private Optional<Shape> asText(String name, Shape guess, Optional<Shape> wanted) throws Exception {
        if (guess.equals(DOCUMENT)) {
            return wanted.filter(type -> !is(type, String.class)).isPresent()
                    ? Optional.empty()
                    : Optional.of(DOCUMENT);
        } else if (guess instanceof Scalar) {
            if (wanted.equals(Optional.of(DOCUMENT))) {
                return ofJson && hasOwnStrings(name)
                        ? Optional.of(DOCUMENT)
                        : Optional.of(guess).filter(TEXT::equals);
            }
            return guess.equals(TEXT) && wanted.isPresent() && isLeftToSink(name, wanted.get())
                    ? Optional.of(TIME)
                    : Optional.empty();
        }
        Shape element = guess instanceof Shape.ListOf list ? list.element() : guess;
        boolean isArray = wanted.map(Shape.ListOf.class::isInstance)
                .orElse(element instanceof Scalar
                        && !element.equals(DOCUMENT)
                        && given.to().startsWith("jdbc:postgresql:"));
        if (!isArray) {
            return Optional.of(DOCUMENT);
        }
        return guess instanceof Shape.ListOf && (element instanceof Shape.Struct || element instanceof Shape.MapOf)
                ? Optional.of(new Shape.ListOf(DOCUMENT))
                : Optional.empty();
    }

    /** Whether the strings of a column are values of JSON. Exports often have a document's text in a string instead. */
    private boolean hasOwnStrings(String name) {
        List<String> bare = examples.textsOf(name).stream()
                .filter(text -> !text.matches("(?s)\\s*[{\\[\"].*"))
                .toList();
        if (examples.of(name).stream().anyMatch(value -> value instanceof Map || value instanceof List)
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

    /** A sink knows the zone of {@code --time-zone}, and gives the server the times that Rondo cannot read. */
    private boolean isLeftToSink(String name, Shape wanted) throws Exception {
        if (!TargetTypes.hasDate(wanted) || !given.hasServer()) {
            return false;
        }
        return (is(wanted, Instant.class) && given.has("time-zone"))
                || (examples.isPartial() && examples.of(name).isEmpty())
                || target.readsOtherTime(examples.textsOf(name));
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

    private void tellOfBytes(String name) {
        List<String> texts = elementsOf(name)
                .map(Object::toString)
                .filter(text -> !text.isEmpty() && StoredValues.hex(text).isEmpty())
                .toList();
        String fact = "The text of the column " + name + " is stored in a binary column as it is written";
        String option = "--type " + ShellWords.quoted(name + "=byte[]");
        String accept = " To keep the text, give --type " + ShellWords.quoted(name + "=String") + ".";
        if (texts.isEmpty()) {
            if (examples.isPartial() && examples.of(name).isEmpty()) {
                assumptions.add(fact + ", unless it is like \\x01ff. If it is Base64, give " + option + ".");
            }
        } else if (texts.stream().allMatch(HEXADECIMAL.asMatchPredicate())) {
            Warnings.give(fact + ", but looks like hexadecimal digits. Write bytes as \\x01ff." + accept);
        } else if (texts.stream().allMatch(OpenValues::isBase64)
                && !texts.stream().allMatch(PLAIN.asMatchPredicate())) {
            Warnings.give(fact + ", but looks like Base64. To decode it, give " + option + "." + accept);
        } else {
            assumptions.add(fact + ". For other bytes, write them as \\x01ff, or in Base64 with " + option + ".");
        }
    }

    private static boolean isBase64(String text) {
        try {
            return Base64.getEncoder()
                    .encodeToString(Base64.getDecoder().decode(text))
                    .equals(text);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether a column of the source has a type of times without a zone, and the database is not in UTC. */
    boolean mayShift(Table source) throws Exception {
        return given.hasServer()
                && !given.has("time-zone")
                && Shapes.structOf(source.schema()).members().stream().anyMatch(column -> isLocal(column.shape()))
                && !zone().isEmpty();
    }

    /** Names the columns in which times without a zone get one. */
    void tellOfZone(Table source, Map<String, Member> twins) throws Exception {
        for (Member column : Shapes.structOf(source.schema()).members()) {
            if (twins.containsKey(column.name())
                    && twins.get(column.name()).shape() instanceof Shape.ListOf wanted
                    && is(wanted.element(), Instant.class)) {
                tellOfZoneInArray(column);
            }
        }
        List<Member> local = Shapes.structOf(source.schema()).members().stream()
                .filter(column -> twins.containsKey(column.name())
                        && is(twins.get(column.name()).shape(), Instant.class)
                        && (isLocal(column.shape()) || hasLocalText(column.name())))
                .toList();
        for (Member column : local) {
            if (given.has("time-zone") && !isLocal(column.shape()) && !is(column.shape(), String.class)) {
                throw new UsageException(
                        "The type of " + column.name()
                                + " reads times without a zone as UTC. For --time-zone, give it the type LocalDateTime.",
                        null);
            }
        }
        if (!local.isEmpty() && !given.has("time-zone") && !zone().isEmpty()) {
            assumptions.add("The times in "
                    + String.join(", ", local.stream().map(Member::name).toList()) + " of " + source.name()
                    + " have no zone, and are taken as UTC, although the database's zone is " + zone
                    + ". To name their zone, give --time-zone "
                    + (CopyArguments.zone(zone).isPresent()
                            ? ShellWords.quoted(zone)
                            : "with one such as Europe/Berlin")
                    + ".");
        }
    }

    private void tellOfZoneInArray(Member column) throws Exception {
        if (!hasLocalText(column.name()) && !(column.shape() instanceof Shape.ListOf list && isLocal(list.element()))) {
            return;
        }
        String fact = "The times in the arrays of " + column.name() + " have no zone";
        if (given.has("time-zone")) {
            throw new UsageException(
                    fact + ", and --time-zone does not apply to arrays. Write each with its offset.", null);
        } else if (!zone().isEmpty()) {
            assumptions.add(fact + ", and are taken as UTC, although the database's zone is " + zone
                    + ". Write each with its offset.");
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

    private String zone() throws Exception {
        if (zone == null) {
            zone = target.timeZone().orElse("");
        }
        return zone;
    }

    private static boolean isLocal(Shape shape) {
        return is(shape, LocalDateTime.class) || is(shape, LocalDate.class);
    }

    static boolean isBinary(Shape shape) {
        return is(shape instanceof Shape.ListOf list ? list.element() : shape, byte[].class);
    }

    static boolean is(Shape shape, Class<?> type) {
        return shape instanceof Scalar scalar && scalar.type() == type;
    }
}
