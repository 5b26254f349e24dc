package io.rondo.engine.planned.analysis;

import io.rondo.engine.planned.analysis.code.Members;
import java.lang.reflect.Field;

/** An object that several steps can name: by a static final field, or because their lambdas have captured it. */
sealed interface Constant {
    Class<?> type();

    /** For a message, such as {@code Hit.INVALID}. */
    String name();

    record InField(Field field) implements Constant {
        @Override
        public Class<?> type() {
            return field.getType();
        }

        @Override
        public String name() {
            return Members.nameOf(field);
        }
    }

    record Captured(Object object) implements Constant {
        @Override
        public Class<?> type() {
            return object.getClass();
        }

        @Override
        public String name() {
            return "a captured " + type().getSimpleName();
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(Object other) {
            return other instanceof Captured captured && captured.object == object;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(object);
        }
    }
}
