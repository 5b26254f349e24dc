package io.rondo.engine.planned.legacy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a class that was compiled against release d0439ca may refer to, and does not work as it is. Each class of a job is
 * checked for these, so this reads the constant pool alone, and without ASM.
 */
final class OldReferences {
    private static final String API = "io/rondo/api/";

    /**
     * Classes of that release, and those that stand for them. The API has a {@code CorruptFile} too, but a clause that
     * catches it would miss the engine's.
     */
    static final Map<String, String> MOVED = Map.of(
            API + "Source", "io/rondo/engine/planned/legacy/UnmappedInput",
            API + "compress/CompressedBytes", "io/rondo/plan/compress/CompressedBytes",
            API + "compress/CorruptFile", "io/rondo/plan/compress/CorruptFile");

    /** Classes that have become interfaces. */
    static final Set<String> INTERFACES = Set.of(API + "Plan", API + "Mapped", API + "Shuffled", API + "Reduced");

    /** Static methods whose result has another type now, as class, name and descriptor. */
    static final Set<List<String>> RETYPED = Set.of(
            List.of(API + "Range", "of", "(JI)Lio/rondo/api/Input;"),
            List.of(API + "codec/Codecs", "value", "(Ljava/lang/Class;)Lio/rondo/api/codec/Codec;"));

    // Tags of constants, from section 4.4 of the JVM specification.
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int METHOD_OF_CLASS = 10;

    private final ByteBuffer code;

    /** Where each constant's tag is; 0 for unused indexes. */
    private final int[] constants;

    private OldReferences(byte[] bytes) {
        code = ByteBuffer.wrap(bytes);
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
            case 7, 8, 16, 19, 20 -> 2;
            case 15 -> 3;
            case LONG, DOUBLE -> 8;
            default -> 4;
        };
    }

    /** Whether a class needs adaptation. False if it is malformed, which the JVM reports better. */
    static boolean occurIn(byte[] code) {
        try {
            return new String(code, StandardCharsets.ISO_8859_1).contains(API) && new OldReferences(code).any();
        } catch (IndexOutOfBoundsException malformed) {
            return false;
        }
    }

    private boolean any() {
        for (int at : constants) {
            int tag = at == 0 ? 0 : code.get(at);
            if ((tag == UTF8 && namesMovedClass(text(at))) || (tag == METHOD_OF_CLASS && isOldMethod(at))) {
                return true;
            }
        }
        return false;
    }

    /** The text may be a class's name, a descriptor or a signature. */
    private static boolean namesMovedClass(String text) {
        if (!text.contains(API)) {
            return false;
        }
        for (String name : MOVED.keySet()) {
            if (text.equals(name) || text.contains(name.concat(";")) || text.contains(name.concat("<"))) {
                return true;
            }
        }
        return false;
    }

    private boolean isOldMethod(int at) {
        String owner = text(target(target(at + 1) + 1));
        int nameAndType = target(at + 3);
        return INTERFACES.contains(owner)
                || RETYPED.contains(List.of(owner, text(target(nameAndType + 1)), text(target(nameAndType + 3))));
    }

    /** The constant whose index stands at this position. */
    private int target(int at) {
        return constants[code.getChar(at)];
    }

    /** Right for ASCII, which all of the API's names are. */
    private String text(int at) {
        return new String(code.array(), at + 3, code.getChar(at + 1), StandardCharsets.ISO_8859_1);
    }
}
