package io.rondo.formats.table;

import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.Stateless;
import io.rondo.engine.data.codec.ColumnFunction;
import io.rondo.formats.json.EmbeddedJson;
import io.rondo.formats.json.NestedJson;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes rows or records of one class from the components of another, and perhaps one computed value. */
final class RowConversion implements BinaryOperator<Object>, Stateless {
    private static final ThreadLocal<EmbeddedJson> JSON = ThreadLocal.withInitial(EmbeddedJson::new);

    private final RowType<?> from;
    private final RowType<?> to;
    private final int[] sources;
    private final int computed;
    private final List<UnaryOperator<Object>> converters = new ArrayList<>();

    /**
     * @param sources for each field of the result, that of the argument; or -1
     * @param computed the field that gets the computed value; or -1
     */
    RowConversion(RowType<?> from, RowType<?> to, int[] sources, int computed) {
        this.from = from;
        this.to = to;
        this.sources = sources;
        this.computed = computed;
        for (int i = 0; i < sources.length; i++) {
            RowType.Field field = to.fields().get(i);
            try {
                converters.add(
                        sources[i] < 0
                                ? UnaryOperator.identity()
                                : converter(from.fields().get(sources[i]).type(), field.type()));
            } catch (BadValue e) {
                throw e.in(field.name());
            }
        }
    }

    /** Matches the fields as a reader matches a file's columns. Throws {@link BadValue} if they do not fit. */
    static RowConversion byName(RowType<?> from, RowType<?> to) {
        return new RowConversion(
                from,
                to,
                to.positionsIn(from.fields().stream().map(RowType.Field::name).toList()),
                -1);
    }

    static UnaryOperator<Object> converter(ColumnType from, ColumnType to) {
        UnaryOperator<Object> ofValue;
        if (isDocument(from) && !isDocument(to)) {
            ofValue = value -> JSON.get().read((String) value, to);
        } else if (from instanceof ScalarType
                && to instanceof ScalarType scalar
                && isDocument(to) == isDocument(from)) {
            return scalar::convert;
        } else if (from instanceof ListType given && to instanceof ListType list) {
            UnaryOperator<Object> element = converter(given.element(), list.element());
            ofValue = value -> list.create(
                    given.elements(value).stream().map(element).collect(Collectors.toCollection(ArrayList::new)));
        } else if (from instanceof MapType given && to instanceof MapType map) {
            UnaryOperator<Object> element = converter(given.value(), map.value());
            ofValue = value -> {
                Map<Object, Object> entries = new LinkedHashMap<>();
                ((Map<?, ?>) value)
                        .forEach((key, entry) -> entries.put(map.key().convert(key), element.apply(entry)));
                return entries;
            };
        } else if (from instanceof RowType<?> given && to instanceof RowType<?> record) {
            RowConversion inner = byName(given, record);
            ofValue = value -> inner.convert(value, null);
        } else if (to instanceof ScalarType text && text.javaClass() == String.class) {
            ofValue = value -> new NestedJson(UnaryOperator.identity()).of(from, value);
        } else {
            throw BadValue.mismatch(from.toString(), to);
        }
        return value -> value == null ? null : ofValue.apply(value);
    }

    private static boolean isDocument(ColumnType type) {
        return type instanceof ScalarType scalar && scalar.isDocument();
    }

    ColumnFunction asFunction(Optional<Function1<Object, Object>> computation) {
        Set<Integer> converted = IntStream.range(0, sources.length)
                .filter(field -> !isCopy(field))
                .boxed()
                .collect(Collectors.toSet());
        return new ColumnFunction(
                to.javaClass(), Arrays.stream(sources).boxed().toList(), converted, computation, this);
    }

    private boolean isCopy(int field) {
        return sources[field] >= 0
                && !from.converts()
                && !to.converts()
                && isSame(
                        from.fields().get(sources[field]).type(),
                        to.fields().get(field).type());
    }

    /** Whether the {@link #converter} returns each value as it is. */
    static boolean isSame(ColumnType from, ColumnType to) {
        return from instanceof ScalarType given
                && to instanceof ScalarType scalar
                && scalar.nullable()
                && scalar.isDocument() == given.isDocument()
                && scalar.javaClass() == given.javaClass();
    }

    static IllegalPlan misfit(Schema from, RowType<?> to, BadValue cause) {
        return from.refusal("A row does not fit " + to + ": " + cause.getMessage());
    }

    @Override
    public Object apply(Object row, Object computedValue) {
        try {
            return convert(row, computedValue);
        } catch (BadValue e) {
            throw misfit(Schema.of(from.javaClass()), to, e);
        }
    }

    private Object convert(Object given, Object computedValue) {
        Object[] values = new Object[sources.length];
        for (int i = 0; i < values.length; i++) {
            try {
                if (sources[i] >= 0) {
                    Object value = given instanceof Row row ? row.get(sources[i]) : from.get(given, sources[i]);
                    values[i] = value == null ? null : converters.get(i).apply(value);
                } else if (i == computed) {
                    values[i] = computedValue;
                }
            } catch (BadValue e) {
                throw e.in(to.fields().get(i).name());
            }
        }
        return to.create(values);
    }
}
