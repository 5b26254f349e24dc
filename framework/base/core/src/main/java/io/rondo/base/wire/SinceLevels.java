package io.rondo.base.wire;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;

/** Reads the annotation {@link Since}. */
final class SinceLevels {
    /** The first level, which all versions with feature levels support. */
    static final int FIRST = 1;

    private SinceLevels() {}

    static int of(AnnotatedElement element) {
        Since since = element.getAnnotation(Since.class);
        return since == null ? FIRST : since.value();
    }

    /** Returns the levels of an enum's constants, by ordinal. */
    static int[] ofConstants(Class<?> type) {
        return Arrays.stream(type.getFields())
                .filter(field -> field.isEnumConstant())
                .mapToInt(SinceLevels::of)
                .toArray();
    }
}
