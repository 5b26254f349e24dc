package io.rondo.base.leader;

import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.Wire;
import java.util.function.Consumer;

/**
 * What a {@link GroupCommitLoop} runs.
 *
 * @param name for threads and logs
 * @param records the format of the journal's records
 * @param effects takes effects on the loop's thread; must not block
 * @param onEnd called once, on any thread, if the loop ends other than by {@link GroupCommitLoop#close}
 * @param journaled is shown each new record when it is durable, on the loop's thread
 */
public record LoopSpec<C, R, E>(
        String name,
        Core<C, R, E> core,
        Journal journal,
        Wire<R> records,
        Clock clock,
        Consumer<E> effects,
        Consumer<RondoException> onEnd,
        Consumer<R> journaled) {

    /** A loop whose records nobody watches. */
    public LoopSpec(
            String name,
            Core<C, R, E> core,
            Journal journal,
            Wire<R> records,
            Clock clock,
            Consumer<E> effects,
            Consumer<RondoException> onEnd) {
        this(name, core, journal, records, clock, effects, onEnd, change -> {});
    }
}
