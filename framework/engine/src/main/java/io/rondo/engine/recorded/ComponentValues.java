package io.rondo.engine.recorded;

import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.bytecode.Beans;
import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.data.codec.Properties;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives the values of some components of a record, a bean or a data class, which a program has named. */
@SuppressWarnings("serial") // functions are never serialized
final class ComponentValues implements Function1<Object, List<?>> {
    private final List<Member> readers = new ArrayList<>();

    /** @throws IllegalPlan if the class lacks one */
    ComponentValues(Class<?> type, List<String> names) {
        List<Component> all = componentsOf(type);
        for (String name : names) {
            Member reader = all.stream()
                    .filter(component -> component.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalPlan("write cannot make directories by " + name + ", since "
                            + type.getName() + " has no such component. It has "
                            + all.stream().map(Component::name).toList() + "."))
                    .reader();
            ((AccessibleObject) reader).setAccessible(true);
            readers.add(reader);
        }
    }

    private static List<Component> componentsOf(Class<?> type) {
        if (!type.isRecord() && Properties.of(type).isPresent()) {
            return Beans.fields(type).stream().map(Component::of).toList();
        }
        return type.isRecord() || Beans.mayBeOne(type) ? Component.allOf(type) : List.of();
    }

    @Override
    public List<?> apply(Object row) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>(readers.size());
        for (Member reader : readers) {
            Object value = reader instanceof Method getter ? getter.invoke(row) : ((Field) reader).get(row);
            values.add(value instanceof Optional<?> optional ? optional.orElse(null) : value);
        }
        return values;
    }
}
