package io.rondo.formats.table;

import io.rondo.formats.row.StoredValues;
import io.rondo.formats.shape.Shape;
import io.rondo.plan.bytes.Utf8;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Packs descriptions of tables into a short text, which travels with a job as a setting or an argument. Jobs
 * are stored with such texts, so the format must stay readable.
 */
final class TableText {
    private static final String LOSSLESS = " lossless";

    private TableText() {}

    static final class Writer {
        /** Each ends with a comma, and is encoded so that it has none. */
        private final StringBuilder words = new StringBuilder();

        Writer word(Object word) {
            words.append(word.toString().replace("%", "%25").replace(",", "%2C"))
                    .append(',');
            return this;
        }

        <T> Writer list(Collection<T> elements, Consumer<T> adder) {
            word(elements.size());
            elements.forEach(adder);
            return this;
        }

        Writer add(Table table) {
            return word(table.name())
                    .add(table.schema())
                    .list(table.key(), this::word)
                    .list(table.layout(), this::word);
        }

        /** They follow all tables, and only if there are any, so other texts are those of earlier releases. */
        Writer declaredTypes(List<Table> tables) {
            if (tables.stream().allMatch(table -> table.declaredTypes().isEmpty())) {
                return this;
            }
            return list(
                    tables,
                    table -> list(
                            new TreeMap<>(table.declaredTypes()).entrySet(),
                            type -> word(type.getKey()).word(type.getValue())));
        }

        Writer add(Schema schema) {
            return word(schema.isSampled()).list(schema.members(), this::member);
        }

        private void member(Shape.Member member) {
            word(member.name())
                    .word(member.optional() + (member.lossless() ? LOSSLESS : ""))
                    .shape(member.shape());
        }

        private Writer shape(Shape shape) {
            word(Shapes.classOf(shape).getSimpleName());
            if (shape instanceof Shape.Scalar scalar) {
                return word(scalar.pattern()).word(scalar.precision()).word(scalar.scale());
            } else if (shape instanceof Shape.ListOf list) {
                return shape(list.element());
            } else if (shape instanceof Shape.MapOf map) {
                return shape(map.key()).shape(map.value());
            }
            return list(((Shape.Struct) shape).members(), this::member);
        }

        String digest() {
            return UUID.nameUUIDFromBytes(StoredValues.bytes(words.toString()))
                    .toString()
                    .replace("-", "");
        }

        String text() {
            var packed = new ByteArrayOutputStream();
            try (var out = new DeflaterOutputStream(packed)) {
                out.write(StoredValues.bytes(words.toString()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return Base64.getEncoder().withoutPadding().encodeToString(packed.toByteArray());
        }
    }

    static final class Reader {
        private final Iterator<String> words;

        Reader(String text) {
            try (var in = new InflaterInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
                byte[] bytes = in.readAllBytes();
                words = List.of(Utf8.decode(bytes, 0, bytes.length).split(",", -1))
                        .iterator();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        String word() {
            return words.next().replace("%2C", ",").replace("%25", "%");
        }

        <T> List<T> list(Supplier<T> element) {
            List<T> elements = new ArrayList<>();
            for (int left = number(); left > 0; left--) {
                elements.add(element.get());
            }
            return elements;
        }

        Table table() {
            String name = word();
            boolean sampled = Boolean.parseBoolean(word());
            return new Table(name, new Schema(list(this::member), sampled), list(this::word), list(this::word));
        }

        List<Table> withDeclaredTypes(List<Table> tables) {
            if (word().isEmpty()) { // the text ends here; otherwise this is the number of tables again
                return tables;
            }
            List<Table> typed = new ArrayList<>();
            for (Table table : tables) {
                Map<String, String> types = new TreeMap<>();
                for (int left = number(); left > 0; left--) {
                    types.put(word(), word());
                }
                typed.add(table.withDeclaredTypes(types));
            }
            return typed;
        }

        private int number() {
            return Integer.parseInt(word());
        }

        private Shape.Member member() {
            String name = word();
            String flags = word();
            return new Shape.Member(name, shape(), flags.startsWith("true"), flags.endsWith(LOSSLESS));
        }

        private Shape shape() {
            String type = word();
            return switch (type) {
                case "List" -> new Shape.ListOf(shape());
                case "Map" -> new Shape.MapOf((Shape.Scalar) shape(), shape());
                case "Row" -> new Shape.Struct(list(this::member));
                default -> new Shape.Scalar(Shapes.scalar(type).orElseThrow(), word(), number(), number());
            };
        }
    }
}
