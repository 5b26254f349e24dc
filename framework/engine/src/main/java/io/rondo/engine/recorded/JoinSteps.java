package io.rondo.engine.recorded;

import io.rondo.api.Function2;
import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Records the steps that take two datasets: joins on equal keys, and the union. */
final class JoinSteps {
    private JoinSteps() {}

    static Flow union(Flow left, Flow right) {
        StepTypes types = new StepTypes(
                common("union", "keys", left.types().keys(), right.types().keys()),
                common("union", "values", left.types().values(), right.types().values()),
                left.types().positions() || right.types().positions());
        return Flow.of("union", List.of(left, right), new Action.Union(), types);
    }

    static Flow joined(String verb, JoinType type, Flow left, Flow right, Function2<?, ?, ?> result) {
        Action join = action(verb, type, left, right, result);
        return Flow.of(verb, List.of(left, right), join, MapSteps.resultsOf(left, verb, result), result);
    }

    /** A join that chooses among the left records. Of the others, only the keys travel. */
    static Flow filtered(String verb, JoinType type, Flow left, Flow right) {
        Flow keys = right.mapValues(
                verb,
                right.types().withValues(() -> DataType.of(Void.class)),
                null,
                new Form.MapValue(value -> null),
                (key, value, out) -> out.emit(key, null));
        return Flow.of(verb, List.of(left, keys), action(verb, type, left, keys, (kept, none) -> kept), left.types());
    }

    /** The type that two datasets share. Refuses them if both types are known and differ. */
    static Supplier<DataType> common(String verb, String what, Supplier<DataType> one, Supplier<DataType> other) {
        Optional<DataType> first = StepTypes.known(one);
        Optional<DataType> second = StepTypes.known(other);
        if (first.isPresent() && second.isPresent() && !first.equals(second)) {
            throw new IllegalPlan(verb + " needs " + what + " of one type, not " + first.get() + " and " + second.get()
                    + ". Map them to the same type first.");
        }
        return first.isPresent() ? one : other;
    }

    @SuppressWarnings("unchecked") // the API's signatures have checked the types
    private static Action action(String verb, JoinType type, Flow left, Flow right, Function2<?, ?, ?> result) {
        common(verb, "keys", left.types().keys(), right.types().keys());
        if (!left.keyType().equals(right.keyType())) { // their bytes would differ
            throw new IllegalPlan(verb + " needs keys of one type, not " + left.keyType() + " and " + right.keyType()
                    + ". Make both with lambdas, or both with methods that declare the full type.");
        }
        return new Action.Join(
                type,
                left.hashed(verb),
                right.hashed(verb),
                left.valueType(),
                right.valueType(),
                (Function2<Object, Object, Object>) result,
                false);
    }
}
