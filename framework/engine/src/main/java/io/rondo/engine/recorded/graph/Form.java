package io.rondo.engine.recorded.graph;

import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.engine.recorded.aggregate.Aggregation;
import io.rondo.engine.recorded.reject.RejectTap;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the mapper of an {@link Action.Each} does. An engine that knows the form can do the same on columns, and can
 * ask the user's function which components it reads.
 */
public sealed interface Form {
    Form OPAQUE = new Opaque(Optional.empty());

    /**
     * Only the mapper knows.
     *
     * @param mapperClass the class of the user's mapper; empty if the mapper is the engine's
     */
    record Opaque(Optional<Class<?>> mapperClass) implements Form {}

    /** Replaces the value by the function's result. */
    record MapValue(Function1<Object, Object> function) implements Form {}

    /**
     * The same on other threads, with the results in the order of the records.
     *
     * @param calls the most at a time
     */
    record MapConcurrently(Function1<Object, Object> function, int calls) implements Form {}

    /** Replaces the value by the function's result for key and value. */
    record MapWithKey(Function2<Object, Object, Object> function) implements Form {}

    /** Replaces the value by each element of the function's result. */
    record FlatMap(Function1<Object, Object> function) implements Form {}

    /** Keeps the records whose value passes the test. */
    record Filter(Function1<Object, Object> test) implements Form {}

    /** Replaces the key by the function's result for the value. */
    record KeyBy(Function1<Object, Object> function) implements Form {}

    /** Makes the value the key, with 0 as its value, for a shuffle that keeps one record of each key. */
    record ValueAsKey() implements Form {}

    /** Makes the key the value, without a key. */
    record KeyAsValue() implements Form {}

    /** As {@link ValueAsKey}, with the pair of key and value as the key. */
    record PairAsKey() implements Form {}

    /** Takes such a key apart into key and value. */
    record KeyAsPair() implements Form {}

    /** Takes none of its input's records, and leaves what that step gives to the tap. */
    record Rejects(RejectTap tap) implements Form {}

    /** Numbers and counts the rejects of all tasks. */
    record TallyRejects() implements Form {}

    /** Gives the values to a command, which sees their order, and may exist only where tasks run. */
    record Pipe() implements Form {}

    /** Throws for a value that does not pass the test. No step follows it. */
    record Check(String claim, Function1<Object, Object> test) implements Form {}

    /** Prepares the right side of a join that is made of a union and a reducer. */
    record OtherSide() implements Form {}

    /** Wants only the first records of each task. The steps that lead only here may stop when it has them. */
    record First(int count) implements Form {}

    /** Prints its records. No step follows it. */
    record Print() implements Form {}

    /**
     * Gives a function each value with its number. It waits for the counts of all tasks, so its records are copies.
     *
     * @param input the one in whose order they are numbered; empty after a sort
     */
    record Numbering(OptionalInt input) implements Form {}

    /** Replaces the value by its partial result, for a shuffle that folds these. */
    record Start(Aggregation aggregation) implements Form {}

    /** Replaces the partial result of a group by its results. */
    record Finish(Aggregation aggregation) implements Form {}
}
