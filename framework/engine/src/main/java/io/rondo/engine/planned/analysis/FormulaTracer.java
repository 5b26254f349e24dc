package io.rondo.engine.planned.analysis;

import static io.rondo.engine.planned.analysis.code.UnknownCode.require;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.DecimalFormula;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.planned.analysis.Term.Component;
import io.rondo.engine.planned.analysis.Term.Known;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.code.Operation;
import io.rondo.engine.planned.analysis.code.UnknownCode;
import io.rondo.engine.planned.analysis.code.Walker;
import io.rondo.engine.planned.analysis.code.Walker.Path;
import java.lang.invoke.SerializedLambda;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Recognises a function that does nothing but decimal arithmetic on a record's components and on constants, such as
 * {@code item -> item.price().multiply(ONE.subtract(item.discount()))}. It follows calls, and gives up at a branch.
 */
@SuppressWarnings("ReferenceEquality")
public final class FormulaTracer implements Walker.PathRules<Term, Void> {
    private static final int MAX_CALLS = 64;

    /** A variable that is used twice is computed twice. */
    private static final int MAX_OPERATIONS = 32;

    private final Terms terms;
    private final List<Term> unused = new ArrayList<>();
    private Term result;
    private int calls;

    private FormulaTracer(Terms terms) {
        this.terms = terms;
    }

    /** Empty if the function may do anything else. */
    public static Optional<DecimalFormula> of(Function1<?, ?> function, Class<?> record) {
        SerializedLambda lambda = PlainRecords.isPlain(record) ? LambdaBody.serialized(function) : null;
        if (lambda == null || !lambda.getImplMethodSignature().endsWith(")Ljava/math/BigDecimal;")) {
            return Optional.empty();
        }
        try {
            Class<?> home = Members.load(function.getClass(), lambda.getCapturingClass());
            FormulaTracer tracer = new FormulaTracer(new Terms(record, home, () -> false, true));
            Walker.eachPath(
                    home, LambdaBody.callOf(lambda), tracer.terms.argumentsOf(lambda, List.of(Term.ROW)), null, tracer);
            return tracer.result instanceof Term.Formula found ? Optional.of(found.formula()) : Optional.empty();
        } catch (RuntimeException | LinkageError unknown) {
            return Optional.empty();
        }
    }

    @Override
    public boolean spend() {
        return ++calls <= MAX_CALLS;
    }

    /** An operation whose result is dropped could still throw. */
    @Override
    public void returned(Term returned, Void facts) {
        result = unused.size() == 1 && unused.get(0) == returned ? returned : null;
    }

    @Override
    public void lost(Void facts) {}

    @Override
    public List<Path<Term, Void>> apply(Operation<Term> operation, Path<Term, Void> path) {
        if (!(operation.instruction() instanceof MethodInsnNode call)) {
            return List.of(
                    Walker.isReturn(operation.instruction()) ? path.leave() : path.next(terms.resultOf(operation)));
        } else if (!call.owner.startsWith("java/")) {
            return List.of(path.enter(terms.callee(operation)));
        }
        require(call.owner.equals("java/math/BigDecimal"));
        List<Term> operands = operation.operands();
        List<Term> given = call.name.equals("<init>") ? operands.subList(1, operands.size()) : operands;
        if (given.stream().allMatch(Known.class::isInstance)) {
            return List.of(path.next(terms.call(call, operands)));
        }
        int operations = 1
                + given.stream()
                        .mapToInt(term -> term instanceof Term.Formula part ? part.operations() : 0)
                        .sum();
        require(operations <= MAX_OPERATIONS);
        Term formula = new Term.Formula(formula(call, given), operations);
        given.forEach(used -> unused.removeIf(term -> term == used));
        unused.add(formula);
        return List.of(path.next(formula));
    }

    private static DecimalFormula formula(MethodInsnNode call, List<Term> operands) {
        DecimalFormula first = formula(operands.get(0));
        String signature =
                call.name + call.desc.substring(0, call.desc.indexOf(')') + 1).replace("Ljava/math/", "");
        return switch (signature) {
            case "valueOf(J)", "<init>(J)", "<init>(I)" -> first;
            case "add(BigDecimal;)" -> first.add(formula(operands.get(1)), 1);
            case "subtract(BigDecimal;)" -> first.add(formula(operands.get(1)), -1);
            case "multiply(BigDecimal;)" -> first.multiply(formula(operands.get(1)));
            case "negate()" -> first.multiply(DecimalFormula.constant(BigDecimal.valueOf(-1)));
            case "setScale(IRoundingMode;)" ->
                first.divide(
                        DecimalFormula.constant(BigDecimal.ONE),
                        known(operands.get(1), Integer.class),
                        known(operands.get(2), RoundingMode.class));
            case "divide(BigDecimal;IRoundingMode;)" ->
                first.divide(
                        formula(operands.get(1)),
                        known(operands.get(2), Integer.class),
                        known(operands.get(3), RoundingMode.class));
            default -> throw new UnknownCode();
        };
    }

    private static DecimalFormula formula(Term term) {
        if (term instanceof Component component) {
            return DecimalFormula.column(component.index());
        }
        return term instanceof Term.Formula found
                ? found.formula()
                : DecimalFormula.constant(known(term, BigDecimal.class));
    }

    private static <T> T known(Term term, Class<T> type) {
        require(term instanceof Known known
                && known.value() != null
                && known.value().getClass() == type);
        return type.cast(((Known) term).value());
    }
}
