package io.rondo.engine.planned.analysis.code;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodNode;

/** A method with its bytecode: a node of the {@link CallGraph}. */
public record Callee(Class<?> owner, MethodNode code) {
    /** Whether the method has any of these flags of access. */
    public boolean is(int flags) {
        return (code.access & flags) != 0;
    }

    /** A receiver counts as the first. */
    public List<Type> parameters() {
        List<Type> types = new ArrayList<>(List.of(Type.getArgumentTypes(code.desc)));
        if (!is(Opcodes.ACC_STATIC)) {
            types.add(0, Type.getType(owner));
        }
        return types;
    }

    /** Written out, since the JVM takes milliseconds to link that of a record. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Callee that && code.equals(that.code);
    }

    @Override
    public int hashCode() {
        return code.hashCode();
    }
}
