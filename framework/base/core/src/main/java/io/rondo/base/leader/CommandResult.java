package io.rondo.base.leader;

import java.util.List;
import java.util.Optional;

/**
 * What a core answers to a command. The records are applied at once, and journaled if all of them can be applied.
 * Reply and effects are released when the records are durable. Records that fit into one journal entry are journaled
 * atomically; of more records, a crash may leave only the first ones.
 *
 * <p>With a guard, the records are appended without those of other commands, in one transaction with the guard's conditions.
 * If a condition does not hold, the records are undone, no effect runs, and the caller gets {@code replyIfRefused}.
 */
public record CommandResult<R, E>(
        List<R> records, List<E> effects, Object reply, Optional<Guard> guard, Object replyIfRefused) {
    public CommandResult {
        records = List.copyOf(records);
        effects = List.copyOf(effects);
    }

    public static <R, E> CommandResult<R, E> of(List<R> records, List<E> effects, Object reply) {
        return new CommandResult<>(records, effects, reply, Optional.empty(), null);
    }

    /** The result of a read, or a refusal that is returned as a value. Nothing changes. */
    public static <R, E> CommandResult<R, E> reply(Object reply) {
        return of(List.of(), List.of(), reply);
    }

    public static <R, E> CommandResult<R, E> guarded(
            List<R> records, List<E> effects, Object reply, Guard guard, Object refused) {
        return new CommandResult<>(records, effects, reply, Optional.of(guard), refused);
    }
}
