package io.rondo.testing.linear;

import java.util.Optional;

/**
 * The replies to sequential clients, as a state machine.
 *
 * @param <S> states, which must be immutable with {@code equals} and {@code hashCode}
 * @param <O> operations
 * @param <R> replies
 */
public interface SequentialModel<S, O, R> {
    S initial();

    /**
     * Returns the state after an operation with this reply, or empty if the reply is impossible. If the reply is
     * unknown, returns the state after any possible reply.
     */
    Optional<S> step(S state, O operation, Optional<R> answer);
}
