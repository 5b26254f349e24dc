package io.rondo.dfs.protocol;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcMethod;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** The RPC methods of the namespace leader. */
public final class NamespaceProtocol {
    private NamespaceProtocol() {}

    public static final RpcMethod<NamespaceRequest, NamespaceReply> CALL =
            new RpcMethod<>("keeper/call", NamespaceRequest.class, NamespaceReply.class, Set.of(PeerRole.values()));

    /**
     * Carries requests that do not depend on each other. Each is checked, decided and journaled as if it had come by {@link
     * #CALL}. A call costs far more than a decision, and the decisions share the writes of the journal.
     */
    public static final RpcMethod<Calls, Answers> CALL_SEVERAL =
            new RpcMethod<>("keeper/call-several", Calls.class, Answers.class, Set.of(PeerRole.values()));

    /** The most requests in one call. */
    public static final int MAX_CALLS = 128;

    public record Calls(List<Call> calls) {}

    /** @param stamp null outside a session */
    public record Call(NamespaceRequest request, Stamp stamp) {}

    /** A {@link RequestStamp} that can be encoded. */
    public record Stamp(long sessionHigh, long sessionLow, long ticket, long number, long lowestAwaited) {
        public static Stamp of(RequestStamp stamp) {
            UUID session = stamp.session();
            return new Stamp(
                    session.getMostSignificantBits(),
                    session.getLeastSignificantBits(),
                    stamp.ticket(),
                    stamp.number(),
                    stamp.lowestAwaited());
        }

        public RequestStamp decoded() {
            return new RequestStamp(new UUID(sessionHigh, sessionLow), ticket, number, lowestAwaited);
        }
    }

    /** In the order of the requests. */
    public record Answers(List<Answer> answers) {}

    /**
     * A request that has neither a reply nor a refusal is to be sent again: it has failed for now, or its reply had no room.
     *
     * @param reply an encoded {@link NamespaceReply}, or null
     */
    public record Answer(byte[] reply, boolean refused) {}
}
