package io.rondo.base.leader;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Excerpt;

/**
 * What a later copy of a request is answered: a reply as its core has encoded it, or else a refusal. It is journaled,
 * so components are appended, never reordered.
 */
public record KeptReply(byte[] reply, ErrorKind kind, String code, String message) {
    /** Leaves room in a journal entry for the rest of its record. */
    private static final int MAX_BYTES = 40 << 10;

    private static final int MAX_MESSAGE_CHARS = 4_000;

    /** For a request whose reply cannot be kept. */
    static KeptReply unknown() {
        return of(RondoException.retryable(
                ErrorCode.OUTCOME_UNKNOWN,
                "The reply to this request was lost, and it may have taken effect. Look before you repeat it."));
    }

    public static KeptReply of(byte[] reply) {
        return reply.length > MAX_BYTES ? unknown() : new KeptReply(reply, null, null, null);
    }

    public static KeptReply of(RondoException refusal) {
        return new KeptReply(
                null, refusal.kind(), refusal.code(), Excerpt.shortened(refusal.getMessage(), MAX_MESSAGE_CHARS));
    }

    /** Returns the reply, or the refusal as a RondoException. */
    Object recall(Core<?, ?, ?> core) {
        return kind == null ? core.recall(reply) : new RondoException(kind, code, message);
    }

    /** About the memory that its content takes. */
    int bytes() {
        return kind == null ? reply.length : 2 * (code.length() + message.length());
    }
}
