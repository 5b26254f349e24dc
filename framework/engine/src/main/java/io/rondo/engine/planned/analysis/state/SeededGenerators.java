package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.data.bytecode.ByClass;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A random generator with a seed is state, since each task's copy would draw the same numbers again. One without a seed is as random
 * in several tasks as in one. A generator does not tell which it is, so the code of the function's source file decides.
 */
final class SeededGenerators {
    private static final ClassValue<Boolean> SEEDS = new ByClass<>(SeededGenerators::seedsOne);

    private SeededGenerators() {}

    /** @param type null if it is not known */
    static boolean mayBeSeeded(Class<?> type, Object function) {
        return (type == Random.class || type == SplittableRandom.class || type == RandomGenerator.class)
                && SEEDS.get((function instanceof Class<?> named ? named : function.getClass()).getNestHost());
    }

    private static boolean seedsOne(Class<?> host) {
        for (Class<?> member : host.getNestMembers()) {
            for (Callee method : new CallGraph().methodsOf(member)) {
                for (AbstractInsnNode instruction : method.code().instructions) {
                    if (instruction instanceof MethodInsnNode call
                            && call.owner.matches("java/util/(Splittable)?Random")
                            && call.desc.equals("(J)V")) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
