package io.rondo.engine.planned.analysis;

import io.rondo.engine.planned.analysis.ValueChanges.Change;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Collects the places where some code uses the program's own static fields, and finds those at which it is seen to change one. */
final class StaticChanges {
    /** An instruction that assigns a static field, or that yields its object. */
    private record Access(Callee method, AbstractInsnNode instruction, Field field) {}

    private final CallGraph calls;
    private final OwnCode own;
    private final List<Access> accesses = new ArrayList<>();

    StaticChanges(CallGraph calls, OwnCode own) {
        this.calls = calls;
        this.own = own;
    }

    void add(Callee method, AbstractInsnNode instruction, Field field) {
        if (own.has(field.getDeclaringClass()) && !isLoopOfInitialiser(method)) {
            accesses.add(new Access(method, instruction, field));
        }
    }

    /** Whether it is the lambda of a {@code forEach} in its class's initialiser, which has ended before any step runs. */
    private boolean isLoopOfInitialiser(Callee method) {
        Callee initialiser =
                method.is(Opcodes.ACC_SYNTHETIC) ? calls.declared(method.owner(), CallGraph.INITIALISER, "()V") : null;
        if (initialiser != null) {
            for (AbstractInsnNode instruction : initialiser.code().instructions) {
                LambdaBody body = LambdaBody.madeBy(method.owner(), instruction);
                if (body != null && body.call().name.equals(method.code().name)) {
                    AbstractInsnNode next = instruction.getNext();
                    while (next.getOpcode() < 0) { // a label or a line's number
                        next = next.getNext();
                    }
                    return next instanceof MethodInsnNode call && call.name.startsWith("forEach");
                }
            }
        }
        return false;
    }

    /** Adds a call that returns the object of a static field, as a singleton's getter does. */
    void addIfGetter(Callee method, MethodInsnNode call) {
        if (call.desc.endsWith(";") && own.has(Members.load(method.owner(), call.owner))) {
            Callee getter = calls.target(method.owner(), call, null);
            FieldInsnNode returned = getter == null ? null : ValueChanges.returnedField(getter, Opcodes.GETSTATIC);
            if (returned != null) {
                add(method, call, Members.field(getter.owner(), returned));
            }
        }
    }

    /** The fields that change, each with its most dangerous change. */
    Map<Field, Change> seen() {
        Map<Field, Change> changes = new LinkedHashMap<>();
        ValueChanges values = new ValueChanges(calls, own);
        for (Access access : accesses) {
            Change change = access.instruction.getOpcode() == Opcodes.PUTSTATIC
                    ? Change.PLAIN
                    : values.ofField(access.method, access.instruction, access.field);
            if (change != Change.NONE) {
                changes.merge(access.field, change, Change::or);
            }
        }
        return changes;
    }
}
