package io.rondo.coordination.leader;

import io.rondo.base.leader.Core;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A role to lead, and what runs while this process leads it.
 *
 * @param advertised host:port under which the leader can be called
 * @param cores makes a new core for each term
 * @param records the format of the journal's records
 * @param effects runs an effect; called on separate threads, may block, and may be called twice for an effect
 * @param journaled is shown each new record when it is durable, in order; the leader waits for it
 */
public record LeaderSpec<C, R, E>(
        Role role,
        String advertised,
        SnapshotStore snapshots,
        Function<Term, Core<C, R, E>> cores,
        Wire<R> records,
        Clock clock,
        BiConsumer<Term, E> effects,
        Consumer<R> journaled) {

    /** A leader whose records nobody watches. */
    public LeaderSpec(
            Role role,
            String advertised,
            SnapshotStore snapshots,
            Function<Term, Core<C, R, E>> cores,
            Wire<R> records,
            Clock clock,
            BiConsumer<Term, E> effects) {
        this(role, advertised, snapshots, cores, records, clock, effects, change -> {});
    }
}
