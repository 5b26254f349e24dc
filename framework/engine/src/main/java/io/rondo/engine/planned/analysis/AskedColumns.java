package io.rondo.engine.planned.analysis;

import io.rondo.engine.planned.analysis.code.UnknownCode;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The columns that a function gets from a row of any schema. */
public final class AskedColumns {
    /** Stands for the class of the row, which need not exist. */
    private record AnyRow() {}

    private final Set<String> names = new HashSet<>();
    private boolean any;

    private AskedColumns() {}

    /** Empty if the function may do more with its row than call {@code get} and {@code schema}, and so tell its class. */
    public static Optional<AskedColumns> by(Object function) {
        AskedColumns asked = new AskedColumns();
        FunctionUse use = FunctionUse.of(function, 0, Subject.of(AnyRow.class), asked);
        return use.escapes() || use.returned() ? Optional.empty() : Optional.of(asked);
    }

    public boolean mayInclude(String column) {
        return any || names.contains(column);
    }

    /** Takes a call of one of the row's methods. */
    void note(MethodInsnNode call) {
        if (!call.name.equals("schema")) {
            UnknownCode.require(call.name.equals("get"));
            if (firstOfConstants(call) instanceof String name) {
                names.add(name);
            } else {
                any = true;
            }
        }
    }

    /** The first argument of a call; null unless all are constants. */
    static Object firstOfConstants(MethodInsnNode call) {
        AbstractInsnNode at = call;
        Object first = null;
        for (int left = Type.getArgumentTypes(call.desc).length; left > 0; left--) {
            at = at.getPrevious(); // a label, where two branches meet
            if (!(at instanceof LdcInsnNode constant)) {
                return null;
            }
            first = constant.cst;
        }
        return first;
    }
}
