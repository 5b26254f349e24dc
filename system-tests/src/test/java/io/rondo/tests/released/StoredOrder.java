package io.rondo.tests.released;

import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.wire.Since;
import io.rondo.base.wire.Unsigned;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Lists the components of records, the constants of enums and the permits of sealed interfaces in the order that gives
 * them their numbers. Packages are left out, since no stored byte depends on them.
 */
final class StoredOrder {
    private final Listing listing = new Listing();
    private final Map<String, Class<?>> seen = new HashMap<>();
    private final TypeNames names = new TypeNames(this::add);

    Listing listing() {
        return listing;
    }

    void add(RpcMethod<?, ?> method) {
        listing.add("call " + method.name() + "(" + add(method.request()) + "): " + add(method.reply()));
    }

    /** Adds a type with all that it contains, and returns its name. */
    String add(Class<?> type) {
        String name = TypeNames.withoutPackage(type);
        if (!type.getName().startsWith("io.rondo.")) {
            return name;
        }
        Class<?> earlier = seen.putIfAbsent(name, type);
        if (earlier == null) {
            describe(type, name);
        } else if (earlier != type) {
            throw new AssertionError("Stored types need different names: " + earlier + " and " + type);
        }
        return name;
    }

    private void describe(Class<?> type, String name) {
        String heading = name + (type.isRecord() ? "" : type.isEnum() ? " enum" : " permits") + level(type);
        listing.add(heading);
        if (type.isRecord()) {
            for (RecordComponent component : type.getRecordComponents()) {
                String sign = component.isAnnotationPresent(Unsigned.class) ? "@Unsigned " : "";
                listing.add(heading, sign + names.of(component.getGenericType()) + " " + component.getName());
            }
        } else if (type.isEnum()) {
            Arrays.stream(type.getDeclaredFields())
                    .filter(Field::isEnumConstant)
                    .forEach(constant -> listing.add(heading, constant.getName() + level(constant)));
        } else {
            for (Class<?> alternative : type.getPermittedSubclasses()) {
                listing.add(heading, add(alternative));
            }
        }
    }

    private static String level(AnnotatedElement element) {
        Since since = element.getAnnotation(Since.class);
        return since == null ? "" : " @Since(" + since.value() + ")";
    }
}
