package io.rondo.engine.planned.legacy;

import io.rondo.api.Generics;
import io.rondo.api.Identity;
import io.rondo.api.Input;
import io.rondo.api.Mapped;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Shuffled;

/** Stands for {@code io.rondo.api.Source} of release d0439ca, the result of {@code Plan.read}. */
@SuppressWarnings("deprecation")
public final class UnmappedInput<K, V> {
    private final Plan plan;
    private final Input<K, V> input;

    UnmappedInput(Plan plan, Input<K, V> input) {
        this.plan = plan;
        this.input = input;
    }

    @SuppressWarnings("unchecked") // the signature has checked them
    public <K2, V2> Mapped<K2, V2> map(Class<? extends Mapper<K, V, K2, V2>> type) {
        Class<?>[] types = Generics.arguments(type, Mapper.class);
        return new PendingSteps<>(plan, () -> plan.read(input).map(type), (Class<K2>) types[2], (Class<V2>) types[3]);
    }

    public <K2, V2> Mapped<K2, V2> map(Mapper<K, V, K2, V2> mapper, Class<K2> keyType, Class<V2> valueType) {
        return new PendingSteps<>(plan, () -> plan.read(input).map(mapper, keyType, valueType), keyType, valueType);
    }

    /** That release let programs sort and fold by the offsets of lines. A mapper makes ordinary keys of them. */
    public Mapped<K, V> asIs() {
        return input.keysArePositions()
                ? map(new Identity<>(), input.keyType(), input.valueType())
                : new PendingSteps<>(plan, () -> plan.read(input), input.keyType(), input.valueType());
    }

    public Shuffled<K, V> sorted() {
        return OldCalls.sorted(asIs());
    }
}
