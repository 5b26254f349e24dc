package io.rondo.base.rpc;

import io.rondo.base.error.RondoException;
import java.util.UUID;

/**
 * Accompanies each copy of a changing request, so that a leader executes at most one. See {@link ClientSessions}.
 *
 * @param session chosen by the client at random, and known only to it and the leaders
 * @param ticket what a leader gave the client for this session, or {@link #NO_TICKET}
 * @param number counts the session's requests
 * @param lowestAwaited the lowest number whose reply the client still waits for
 */
public record RequestStamp(UUID session, long ticket, long number, long lowestAwaited) {
    public static final long NO_TICKET = -1;

    public RequestStamp {
        if (session == null || ticket < NO_TICKET || lowestAwaited < 0 || number < lowestAwaited) {
            throw RondoException.user("bad-request", "The request's session or number is not valid.");
        }
    }
}
