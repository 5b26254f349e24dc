package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.planned.analysis.LambdaBody;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An object that a function holds, or all those that one instruction makes or one cell may hold. */
final class HeapObject {
    /** For messages. Null unless the object outlives a call of the function. */
    final String name;

    final Map<String, Cell> cells = new LinkedHashMap<>();

    /** Null if the object itself is not at hand. */
    Object instance;

    /** Null if its exact class is not known. */
    Class<?> type;

    /** How many cells lie between it and an object that is at hand. */
    int depth;

    /** Whether a lambda has captured it, or a container that it is in. */
    boolean isCaptured;

    /** The static field through which it is reached; null if there is none. */
    Field staticField;

    /** The first object in which it was found; null if there is none. */
    HeapObject holder;

    /** Whether the engine will make it, so that its fields are zero until its constructor has run. */
    boolean isUnmade;

    /** Whether it is {@code System.out} or {@code System.err}. */
    boolean isConsole;

    /** The methods that it may stand for, if it is a lambda. */
    List<LambdaBody> bodies = List.of();

    List<Traced> captured = List.of();

    HeapObject(String name) {
        this.name = name;
    }

    boolean lasts() {
        return name != null;
    }

    /** Whether it is a box by which a lambda assigns a local variable, in Java, Kotlin or Scala. */
    boolean isVariable() {
        return isCaptured
                && instance != null
                && (type.isArray()
                        ? Array.getLength(instance) == 1
                        : type.getName().startsWith("kotlin.jvm.internal.Ref$")
                                || type.getName().startsWith("scala.runtime."));
    }
}
