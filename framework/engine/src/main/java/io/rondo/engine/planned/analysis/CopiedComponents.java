package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.ColumnFunction;
import io.rondo.engine.planned.analysis.CopyTracer.Outcome;
import io.rondo.engine.planned.analysis.CopyTracer.Part;
import io.rondo.engine.planned.analysis.code.Members;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * The components that a function only copies from its arguments into a new record, as {@code name} in
 * {@code (order, customer) -> new Sale(order.price() * 2, customer.name())}. Their columns can pass the function by: it
 * is called with records that lack them, and nothing in it can tell. That holds only for arguments that are not null.
 *
 * @param sources by component of the result; empty if the function computes it
 * @param read by parameter, the components that the function still needs
 * @param isAll whether it does nothing else, so that it need not be called
 */
public record CopiedComponents(List<Optional<Source>> sources, List<BitSet> read, boolean isAll) {
    /** For {@code missing}, if all arguments are always there. */
    public static final int NONE = -1;

    /** A component of an argument. */
    public record Source(int parameter, int component) {}

    /**
     * Empty if nothing is copied, or if there is any doubt.
     *
     * @param missing the parameter that may be null, as in an outer join. What is copied from it is then null.
     */
    public static Optional<CopiedComponents> of(
            Object function, List<Class<?>> parameters, Class<?> result, int missing) {
        if (function instanceof ColumnFunction declared) {
            return of(declared, parameters.get(0), result);
        }
        SerializedLambda lambda =
                PlainRecords.isPlain(result) && parameters.stream().anyMatch(PlainRecords::isPlain)
                        ? LambdaBody.serialized(function)
                        : null;
        if (lambda == null || !lambda.getFunctionalInterfaceMethodName().equals("apply")) {
            return Optional.empty();
        }
        CopyTracer tracer = new CopyTracer(parameters, result);
        try {
            Class<?> home = Members.load(function.getClass(), lambda.getCapturingClass());
            tracer.trace(home, lambda, NONE);
            if (missing != NONE) {
                tracer.trace(home, lambda, missing);
            }
        } catch (RuntimeException | LinkageError uncertain) {
            return Optional.empty();
        }
        List<Optional<Source>> sources = new ArrayList<>();
        for (var component : result.getRecordComponents()) {
            int index = sources.size();

            sources.add(commonSource(tracer.outcomes, index)
                    .filter(source -> !isReal(component.getType())
                            && isBoxOrSame(
                                    component.getType(),
                                    parameters
                                            .get(source.parameter)
                                            .getRecordComponents()[source.component]
                                            .getType())));
            if (sources.get(index).isEmpty()) {
                tracer.outcomes.forEach(
                        outcome -> tracer.use(outcome.components().get(index)));
            }
        }
        boolean isAll = !tracer.doesMore && sources.stream().allMatch(Optional::isPresent);
        return Optional.of(new CopiedComponents(sources, tracer.read, isAll))
                .filter(found -> sources.stream().anyMatch(Optional::isPresent));
    }

    private static Optional<CopiedComponents> of(ColumnFunction function, Class<?> parameter, Class<?> result) {
        if (function.sources().isEmpty() || !PlainRecords.isPlain(parameter) || !PlainRecords.isPlain(result)) {
            return Optional.empty();
        }
        BitSet read = function.computation()
                .map(computation -> NeededComponents.readBy(computation, 0, parameter))
                .orElseGet(BitSet::new);
        List<Optional<Source>> sources = new ArrayList<>();
        for (var component : result.getRecordComponents()) {
            int source = function.sources().get(sources.size());
            boolean passes = source != ColumnFunction.NONE
                    && !function.converted().contains(sources.size())
                    && !isReal(component.getType());
            if (!passes && source != ColumnFunction.NONE) {
                read.set(source);
            }
            sources.add(passes ? Optional.of(new Source(0, source)) : Optional.empty());
        }
        return Optional.of(new CopiedComponents(sources, List.of(read), false));
    }

    /** Only a setter gives all NaNs the same bits, as keys need them. */
    private static boolean isReal(Class<?> type) {
        return List.of(double.class, float.class, Double.class, Float.class).contains(type);
    }

    private static boolean isBoxOrSame(Class<?> target, Class<?> source) {
        return target == source
                || target == MethodType.methodType(source).wrap().returnType();
    }

    private static Optional<Source> commonSource(List<Outcome> outcomes, int index) {
        if (outcomes.isEmpty() || !(outcomes.get(0).components().get(index) instanceof Part first)) {
            return Optional.empty();
        }
        for (Outcome outcome : outcomes) {
            CopyTracer.Symbol given = outcome.components().get(index);
            if (outcome.missing() == first.source().parameter
                    ? given != CopyTracer.Simple.NULL
                    : !first.isSame(given)) {
                return Optional.empty();
            }
        }
        return Optional.of(first.source());
    }

    /** The components of the result that the function computes. */
    public BitSet computed() {
        BitSet computed = new BitSet();
        for (int i = 0; i < sources.size(); i++) {
            computed.set(i, sources.get(i).isEmpty());
        }
        return computed;
    }
}
