package io.rondo.engine.data.bytecode;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

/**
 * A component of a record, or a property of a bean or a data class.
 *
 * @param reader the method or field that gives its value
 * @param writer the method or field that takes it; null if the constructor does
 * @param annotated the places where its annotations may stand
 */
public record Component(
        String name, Class<?> type, Type generic, Member reader, Member writer, List<AnnotatedElement> annotated) {
    /** Those of a record, or of a {@linkplain Beans bean}. */
    public static List<Component> allOf(Class<?> type) {
        if (!type.isRecord()) {
            return Beans.properties(type);
        }
        List<Component> all = new ArrayList<>();
        for (RecordComponent each : type.getRecordComponents()) {
            all.add(new Component(
                    each.getName(), each.getType(), each.getGenericType(), each.getAccessor(), null, List.of(each)));
        }
        return all;
    }

    /** One that the constructor stores in a field. */
    public static Component of(Field field) {
        return new Component(field.getName(), field.getType(), field.getGenericType(), field, null, List.of(field));
    }

    /** Null if it has none. */
    public <A extends Annotation> A annotation(Class<A> kind) {
        for (AnnotatedElement place : annotated) {
            if (place.isAnnotationPresent(kind)) {
                return place.getAnnotation(kind);
            }
        }
        return null;
    }
}
