package io.rondo.engine.planned.analysis;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;

/** What the class of a mapper or reducer shows of state without its bytecode. */
public final class TaskState {
    private TaskState() {}

    /** Says, as a clause, why the class may keep state. */
    public static Optional<String> in(Class<?> type, boolean withFields) {
        try {
            if (overrides(type, "cleanup", Emitter.class)) {
                return Optional.of(nameOf(type) + " has a cleanup");
            } else if (overrides(type, "setup", TaskContext.class)) {
                return Optional.of(nameOf(type) + " has a setup");
            }
            for (Class<?> owner = type; withFields && owner != null; owner = owner.getSuperclass()) {
                for (Field field : owner.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers()) && !isConstant(field)) {
                        return Optional.of("the field " + Members.nameOf(field) + " may change");
                    }
                }
            }
            return Optional.empty();
        } catch (NoSuchMethodException | RuntimeException | LinkageError onlyInTasks) {
            return Optional.of("Rondo cannot read the class " + type.getName());
        }
    }

    private static boolean overrides(Class<?> type, String method, Class<?> parameter) throws NoSuchMethodException {
        Class<?> declaring = type.getMethod(method, parameter).getDeclaringClass();
        return declaring != Mapper.class && declaring != Reducer.class;
    }

    private static boolean isConstant(Field field) {
        return Modifier.isFinal(field.getModifiers())
                && (KnownClasses.isConstant(field.getType()) || KnownClasses.isLibraryLogger(field.getType()));
    }

    private static String nameOf(Class<?> type) {
        return type.isAnonymousClass() ? type.getName() : type.getSimpleName();
    }
}
