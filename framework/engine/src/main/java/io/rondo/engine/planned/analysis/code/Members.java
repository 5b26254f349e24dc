package io.rondo.engine.planned.analysis.code;

import java.lang.reflect.Field;
import org.objectweb.asm.tree.FieldInsnNode;

/** Resolves the classes and fields that instructions name. Throws {@link UnknownCode} if one is missing. */
public final class Members {
    private Members() {}

    /** Does not initialise the class. */
    public static Class<?> load(Class<?> caller, String internalName) {
        try {
            return Class.forName(internalName.replace('/', '.'), false, caller.getClassLoader());
        } catch (ClassNotFoundException | LinkageError missing) {
            throw new UnknownCode(missing);
        }
    }

    public static Field field(Class<?> named, String name) {
        try {
            for (Class<?> type = named; type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (field.getName().equals(name)) {
                        return field;
                    }
                }
            }
            return named.getField(name); // of an interface
        } catch (NoSuchFieldException | LinkageError missing) {
            throw new UnknownCode(missing);
        }
    }

    public static Field field(Class<?> caller, FieldInsnNode access) {
        return field(load(caller, access.owner), access.name);
    }

    /** @param owner null for a static field, whose class this initialises */
    public static Object valueOf(Field field, Object owner) {
        try {
            UnknownCode.require(field.trySetAccessible());
            return field.get(owner);
        } catch (IllegalAccessException closed) {
            throw new UnknownCode(closed);
        }
    }

    public static String nameOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }
}
