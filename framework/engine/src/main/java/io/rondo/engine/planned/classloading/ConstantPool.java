package io.rondo.engine.planned.classloading;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The names in a class file, which tell what its code may use. This is read for many classes of a job, so it does without
 * ASM. All methods throw {@link IndexOutOfBoundsException} if the file is malformed.
 */
public final class ConstantPool {
    // Tags of constants, from section 4.4 of the JVM specification.
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int METHOD_OF_CLASS = 10;

    private final ByteBuffer code;

    /** Where each constant's tag is; 0 for unused indexes. */
    private final int[] constants;

    /** @param owner with slashes */
    public record Method(String owner, String name, String descriptor) {}

    public ConstantPool(byte[] classFile) {
        code = ByteBuffer.wrap(classFile);
        constants = new int[code.getChar(8)];
        int at = 10;
        for (int i = 1; i < constants.length; i++) {
            constants[i] = at;
            int tag = code.get(at);
            at += 1 + length(tag, at + 1);
            if (tag == LONG || tag == DOUBLE) {
                i++;
            }
        }
    }

    private int length(int tag, int at) {
        return switch (tag) {
            case UTF8 -> 2 + code.getChar(at);
            case CLASS, 8, 16, 19, 20 -> 2;
            case 15 -> 3;
            case LONG, DOUBLE -> 8;
            default -> 4;
        };
    }

    /** All names, descriptors, signatures and string literals. */
    public List<String> texts() {
        List<String> texts = new ArrayList<>();
        for (int at : constants) {
            if (is(UTF8, at)) {
                texts.add(text(at));
            }
        }
        return texts;
    }

    /** The classes that it names, with dots, and without arrays. */
    public List<String> classes() {
        List<String> classes = new ArrayList<>();
        for (int at : constants) {
            if (is(CLASS, at) && !textNamedAt(at + 1).startsWith("[")) {
                classes.add(textNamedAt(at + 1).replace('/', '.'));
            }
        }
        return classes;
    }

    /** The methods and constructors that it calls, except those of interfaces. */
    public List<Method> methods() {
        List<Method> methods = new ArrayList<>();
        for (int at : constants) {
            if (is(METHOD_OF_CLASS, at)) {
                int nameAndType = target(at + 3);
                methods.add(new Method(
                        textNamedAt(target(at + 1) + 1), textNamedAt(nameAndType + 1), textNamedAt(nameAndType + 3)));
            }
        }
        return methods;
    }

    private boolean is(int tag, int at) {
        return at != 0 && code.get(at) == tag;
    }

    /** The constant whose index stands at this position. */
    private int target(int at) {
        return constants[code.getChar(at)];
    }

    private String textNamedAt(int at) {
        return text(target(at));
    }

    private String text(int at) {
        return new String(code.array(), at + 3, code.getChar(at + 1), StandardCharsets.UTF_8);
    }
}
