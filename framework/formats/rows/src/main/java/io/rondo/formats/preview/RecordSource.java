package io.rondo.formats.preview;

import io.rondo.formats.row.Column;
import io.rondo.formats.row.Decimal;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Writes the Java source of a record {@code Row} that reads some columns, whatever they are called. */
final class RecordSource {
    /** A constructor takes 255 words with the record itself, a handle of it one less, and long and double take two. */
    private static final int MAX_WORDS = 250;

    /** Names of nested records become names of files. */
    private static final int MAX_NAME_CHARS = 60;

    private static final int LINE_CHARS = 100;

    /** Java's keywords and literals, and the methods of Object that no component may be named after. */
    private static final Set<String> RESERVED = Set.of(("abstract assert boolean break byte case catch char class const"
                    + " continue default do double else enum extends false final finally float for goto if implements"
                    + " import instanceof int interface long native new null package private protected public return"
                    + " short static strictfp super switch synchronized this throw throws transient true try void"
                    + " volatile while clone finalize getClass hashCode notify notifyAll toString wait")
            .split(" "));

    private final SortedSet<String> imports = new TreeSet<>();
    private final List<String> records = new ArrayList<>();
    private final Set<String> recordNames = new HashSet<>();
    private final List<String> types = new ArrayList<>();
    private final boolean strict;
    private final Consumer<String> notes;

    /**
     * @param columns all readable; see {@link ReadableColumns}
     * @param strict whether numbers are to refuse codes
     * @param notes is told of columns for which a record has no room
     */
    RecordSource(Shape.Struct columns, boolean strict, Consumer<String> notes) {
        this.strict = strict;
        this.notes = notes;
        record("Row", columns, types);
    }

    /** The Java type of each column. */
    List<String> types() {
        return types;
    }

    SortedSet<String> imports() {
        return imports;
    }

    String declarations() {
        return String.join("\n\n", records);
    }

    /** Declares a record, before those within it, and returns its name. */
    private String record(String wish, Shape.Struct struct, List<String> memberTypes) {
        String name = unique(wish, recordNames);
        int place = records.size();
        records.add("");
        List<Member> members = struct.members();
        boolean boxed = 2 * members.size() > MAX_WORDS;
        Set<String> taken = new HashSet<>();
        List<String> components = new ArrayList<>();
        for (Member member : members) {
            String component = unique(identifier(member.name()), taken);
            String type = type(boxed ? member.shape().nullable() : member.shape(), component);
            boolean matches = component.equals(member.name());
            memberTypes.add(type);
            components.add(annotations(member, matches) + type + " " + component);
        }
        if (members.size() > MAX_WORDS) {
            notes.accept("The record " + name + " has only the first " + MAX_WORDS + " of " + members.size()
                    + " columns, since Java allows few more.");
            components = components.subList(0, MAX_WORDS);
        }
        String line = "record " + name + "(" + String.join(", ", components) + ") {}";
        records.set(
                place,
                line.length() <= LINE_CHARS
                        ? line
                        : "record " + name + "(\n        " + String.join(",\n        ", components) + ") {}");
        return name;
    }

    private String type(Shape shape, String component) {
        if (shape instanceof Shape.Scalar scalar) {
            return named(scalar.equals(Shape.Scalar.DOCUMENT) ? Object.class : scalar.type());
        } else if (shape instanceof Shape.ListOf list) {
            return named(List.class) + "<" + type(list.element().nullable(), component) + ">";
        } else if (shape instanceof Shape.MapOf map) {
            return named(Map.class) + "<" + type(map.key(), component) + ", "
                    + type(map.value().nullable(), component) + ">";
        }
        // The ending keeps a column such as "list" from hiding a class.
        return record(capitalised(component) + "Row", (Shape.Struct) shape, new ArrayList<>());
    }

    private String named(Class<?> type) {
        if (!type.getPackageName().equals("java.lang")) {
            imports.add(type.getName());
        }
        return type.getSimpleName();
    }

    /** @param matches whether the component has the column's name, which a copy must keep */
    private String annotations(Member member, boolean matches) {
        Shape inner = member.shape();
        while (inner instanceof Shape.ListOf list) {
            inner = list.element();
        }
        Shape.Scalar scalar = inner instanceof Shape.Scalar found ? found : new Shape.Scalar(Object.class);
        List<String> elements = new ArrayList<>();
        if (member.optional()) {
            elements.add("optional = true");
        }
        if (!scalar.pattern().isEmpty() && !scalar.equals(Shape.Scalar.DOCUMENT)) {
            elements.add("pattern = " + literal(scalar.pattern()));
        }
        if (strict && Number.class.isAssignableFrom(scalar.nullable().type())) {
            elements.add("strict = true");
        }
        if (!matches) { // the empty name means the component's, and spaces are ignored in matching
            elements.add(
                    0,
                    (elements.isEmpty() ? "" : "value = ")
                            + literal(member.name().isEmpty() ? " " : member.name()));
        }
        String text = elements.isEmpty() ? "" : "@" + named(Column.class) + "(" + String.join(", ", elements) + ") ";
        if (scalar.precision() > 0 && scalar.scale() >= 0 && scalar.scale() <= scalar.precision()) {
            text += "@" + named(Decimal.class) + "(precision = " + scalar.precision() + ", scale = " + scalar.scale()
                    + ") ";
        }
        return text;
    }

    /** What is left of a name when a reader looks for a match that is not exact. */
    static String loose(String name) {
        return (name.startsWith("_") ? "_" : "")
                + name.toLowerCase(Locale.ROOT).replaceAll("[-_\\p{javaWhitespace}\\p{Z}]", "");
    }

    /** The words of a name in camel case: {@code orderId} for "Order ID" and for {@code order_id}. */
    private static String identifier(String column) {
        StringBuilder name = new StringBuilder();
        for (String word : Normalizer.normalize(column, Normalizer.Form.NFC).split("[^\\p{L}\\p{Nd}]+", -1)) {
            if (!word.isEmpty() && name.length() + word.length() <= MAX_NAME_CHARS) {
                String plain = word.equals(word.toUpperCase(Locale.ROOT)) ? word.toLowerCase(Locale.ROOT) : word;
                name.append(
                        name.isEmpty()
                                ? withFirst(Character.toLowerCase(plain.codePointAt(0)), plain)
                                : capitalised(plain));
            }
        }
        // Lower case may add a mark to a letter.
        String word = name.toString().replaceAll("[^\\p{L}\\p{Nd}]", "");
        if (word.isEmpty() || !Character.isJavaIdentifierStart(word.codePointAt(0))) {
            return "column" + word;
        }
        return RESERVED.contains(word) ? word + "_" : word;
    }

    private static String capitalised(String word) {
        return withFirst(Character.toUpperCase(word.codePointAt(0)), word);
    }

    private static String withFirst(int letter, String word) {
        return Character.toString(letter) + word.substring(word.offsetByCodePoints(0, 1));
    }

    /** Names that differ only in case would be one file on macOS, and match the same columns. */
    private static String unique(String wish, Set<String> taken) {
        String name = wish;
        for (int number = 2; !taken.add(loose(name)); number++) {
            name = wish + number;
        }
        return name;
    }

    /** A string literal in which nothing is invisible. Java replaces a Unicode escape of a line end before it parses. */
    static String literal(String text) {
        StringBuilder literal = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int kind = Character.getType(c);
            if (c == '"' || c == '\\') {
                literal.append('\\').append(c);
            } else if (c == '\n' || c == '\r' || c == '\t') {
                literal.append(c == '\n' ? "\\n" : c == '\r' ? "\\r" : "\\t");
            } else if (kind == Character.CONTROL
                    || kind == Character.FORMAT
                    || kind == Character.SURROGATE
                    || (c != ' ' && Character.isSpaceChar(c))) {
                literal.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                literal.append(c);
            }
        }
        return literal.append('"').toString();
    }
}
