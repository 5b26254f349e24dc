package io.rondo.engine.planned.legacy;

import io.rondo.engine.planned.classloading.ConstantPool;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a class that was compiled against release d0439ca may refer to, and does not work as it is. Each class of a job is
 * checked for these, so this reads the constant pool alone.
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

    private OldReferences() {}

    /** Whether a class needs adaptation. False if it is malformed, which the JVM reports better. */
    static boolean occurIn(byte[] code) {
        try {
            return new String(code, StandardCharsets.ISO_8859_1).contains(API) && anyIn(new ConstantPool(code));
        } catch (IndexOutOfBoundsException malformed) {
            return false;
        }
    }

    private static boolean anyIn(ConstantPool constants) {
        for (String text : constants.texts()) {
            if (namesMovedClass(text)) {
                return true;
            }
        }
        for (ConstantPool.Method method : constants.methods()) {
            if (INTERFACES.contains(method.owner())
                    || RETYPED.contains(List.of(method.owner(), method.name(), method.descriptor()))) {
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
}
