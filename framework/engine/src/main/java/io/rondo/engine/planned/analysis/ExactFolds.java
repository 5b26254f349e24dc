package io.rondo.engine.planned.analysis;

import static io.rondo.engine.planned.analysis.code.UnknownCode.require;

import io.rondo.api.Aggregate;
import io.rondo.api.Combiner;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Operation;
import io.rondo.engine.planned.analysis.code.Walker;
import io.rondo.engine.planned.analysis.code.Walker.Path;
import io.rondo.engine.recorded.aggregate.Statistics;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Recognises the folds whose result is the same wherever tasks begin and end: counts, and the sums, minima and maxima of
 * integers. A {@link Combiner} must do one such operation on its two arguments and nothing else, as {@code (a, b) -> a + b}
 * does. An average, {@code a + 1} and a sum of doubles are not exact.
 */
public final class ExactFolds implements Walker.PathRules<ExactFolds.Value, Void> {
    private static final int MAX_CALLS = 16;

    private static final Set<String> BOXING = Set.of(
            "java/lang/Long.longValue()J",
            "java/lang/Long.valueOf(J)Ljava/lang/Long;",
            "java/lang/Integer.intValue()I",
            "java/lang/Integer.valueOf(I)Ljava/lang/Integer;");

    private static final Set<String> CLASSES = Set.of("java/lang/Math", "java/lang/Long", "java/lang/Integer");
    private static final Set<String> OPERATIONS =
            Set.of("sum(JJ)J", "min(JJ)J", "max(JJ)J", "sum(II)I", "min(II)I", "max(II)I");

    /** What a variable of the combiner holds. */
    enum Value {
        COMBINER,
        LEFT,
        RIGHT,
        RESULT
    }

    private final CallGraph graph = new CallGraph();
    private final Class<?> combiner;
    private boolean exact;
    private int calls;

    private ExactFolds(Class<?> combiner) {
        this.combiner = combiner;
    }

    /** Whether the step that starts an aggregation computes only such aggregates. */
    public static boolean isExact(Step start) {
        List<Aggregate<?, ?>> aggregates = new ArrayList<>();
        collect(start.functions(), aggregates);
        return aggregates.isEmpty()
                ? start.verb().equals("count")
                : aggregates.stream().allMatch(ExactFolds::isExact);
    }

    private static void collect(Object functions, List<Aggregate<?, ?>> found) {
        if (functions instanceof Aggregate<?, ?> aggregate) {
            found.add(aggregate);
        } else if (functions instanceof Object[] array) {
            collect(Arrays.asList(array), found);
        } else if (functions instanceof List<?> list) {
            list.forEach(element -> collect(element, found));
        }
    }

    private static boolean isExact(Aggregate<?, ?> aggregate) {
        return switch (aggregate.kind()) {
            case COUNT, COUNT_OF -> true;
            case SUM, MIN, MAX ->
                Set.of(Long.class, Integer.class)
                        .contains(Statistics.typeOf(aggregate).type());
            default -> false;
        };
    }

    /** False if the combiner may do anything else. */
    public static boolean isExact(Combiner<?> fold) {
        Class<?> type = fold.getClass();
        try {
            if (!type.isHidden()) {
                MethodInsnNode call = new MethodInsnNode(
                        Opcodes.INVOKEVIRTUAL,
                        Type.getInternalName(type),
                        "combine",
                        "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;");
                return new ExactFolds(type).follows(type, call, List.of(Value.COMBINER, Value.LEFT, Value.RIGHT));
            }
            List<LambdaBody> bodies = LambdaBody.of(fold, List.of());
            return type.getDeclaredFields().length == 0
                    && !bodies.isEmpty()
                    && bodies.stream()
                            .allMatch(body -> new ExactFolds(null)
                                    .follows(body.host(), body.call(), List.of(Value.LEFT, Value.RIGHT)));
        } catch (RuntimeException | LinkageError unknown) {
            return false;
        }
    }

    private boolean follows(Class<?> caller, MethodInsnNode call, List<Value> arguments) {
        Walker.eachPath(caller, call, arguments, null, this);
        return exact;
    }

    /** It follows no branch, so there is one path. */
    @Override
    public List<Path<Value, Void>> apply(Operation<Value> operation, Path<Value, Void> path) {
        if (Walker.isReturn(operation.instruction())) {
            return List.of(path.leave());
        } else if (operation.opcode() == Opcodes.CHECKCAST) {
            return List.of(path.next(operation.operand(0)));
        } else if (!(operation.instruction() instanceof MethodInsnNode call)) {
            require(operation.opcode() == Opcodes.LADD || operation.opcode() == Opcodes.IADD);
        } else if (BOXING.contains(call.owner + "." + call.name + call.desc)) {
            return List.of(path.next(operation.operand(0)));
        } else if (!CLASSES.contains(call.owner) || !OPERATIONS.contains(call.name + call.desc)) {
            Class<?> receiver = operation.operand(0) == Value.COMBINER ? combiner : null;
            Callee callee = graph.target(operation.owner(), call, receiver);
            require(callee != null);
            return List.of(path.enter(callee));
        }
        require(operation.operands().containsAll(List.of(Value.LEFT, Value.RIGHT)));
        return List.of(path.next(Value.RESULT));
    }

    @Override
    public boolean spend() {
        return ++calls <= MAX_CALLS;
    }

    @Override
    public void returned(Value result, Void facts) {
        exact = result == Value.RESULT;
    }

    @Override
    public void lost(Void facts) {}
}
