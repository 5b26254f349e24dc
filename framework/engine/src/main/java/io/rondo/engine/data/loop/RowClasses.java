package io.rondo.engine.data.loop;

import io.rondo.engine.data.bytecode.ByClass;
import io.rondo.engine.data.bytecode.Nestmates;
import io.rondo.engine.data.bytecode.PlainRecords;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Defines the getter and the setter of each shape once. They go away with the class loader of their type. */
final class RowClasses {
    private static final ClassValue<RowClasses> BY_TYPE = new ByClass<>(type ->
            new RowClasses(type.isRecord() || PlainRecords.isPlainRow(type) ? Nestmates.of(type) : Optional.empty()));

    private final Optional<Lookup> nest;
    private final Map<List<?>, Class<?>> getters = new ConcurrentHashMap<>();
    private final Map<List<?>, Class<?>> setters = new ConcurrentHashMap<>();

    private RowClasses(Optional<Lookup> nest) {
        this.nest = nest;
    }

    static boolean canBuild(Class<?> record) {
        return BY_TYPE.get(record).nest.isPresent();
    }

    /** @param place null for ordinary columns */
    static RowGetter getter(Shape shape, StateRows.Offsets place) {
        RowClasses classes = of(shape);
        return (RowGetter) Nestmates.instanceOf(classes.getters.computeIfAbsent(
                Arrays.asList(shape.components(), place), key -> classes.define(shape, RowCode.getter(shape, place))));
    }

    static RowSetter setter(Shape shape, StateRows.Offsets place) {
        RowClasses classes = of(shape);
        return (RowSetter) Nestmates.instanceOf(classes.setters.computeIfAbsent(
                Arrays.asList(shape.components(), place), key -> classes.define(shape, RowCode.setter(shape, place))));
    }

    /** The code for a single column of objects is the same for all types. */
    private static RowClasses of(Shape shape) {
        return BY_TYPE.get(RowCode.namesType(shape) ? shape.type() : Object.class);
    }

    private Class<?> define(Shape shape, byte[] code) {
        return Nestmates.define(shape.isRecord() ? nest.orElseThrow() : MethodHandles.lookup(), code);
    }
}
