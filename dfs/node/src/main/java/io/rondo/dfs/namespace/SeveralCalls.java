package io.rondo.dfs.namespace;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.base.rpc.RpcHandler;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.dfs.protocol.NamespaceProtocol.Answer;
import io.rondo.dfs.protocol.NamespaceProtocol.Answers;
import io.rondo.dfs.protocol.NamespaceProtocol.Call;
import io.rondo.dfs.protocol.NamespaceProtocol.Calls;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Serves {@link NamespaceProtocol#CALL_SEVERAL} by the handler of single requests. */
final class SeveralCalls implements RpcHandler<Calls, Answers> {
    private static final Wire<NamespaceReply> REPLY = Wire.of(NamespaceReply.class);
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final Answer REFUSED = new Answer(null, true);
    private static final Answer AGAIN = new Answer(null, false);

    private final RpcHandler<NamespaceRequest, NamespaceReply> one;

    SeveralCalls(RpcHandler<NamespaceRequest, NamespaceReply> one) {
        this.one = one;
    }

    @Override
    public CompletionStage<Answers> handle(Calls several, Caller caller) {
        if (several.calls().size() > NamespaceProtocol.MAX_CALLS) {
            throw RondoException.user(
                    "bad-request", "One call carries at most " + NamespaceProtocol.MAX_CALLS + " requests.");
        }
        List<CompletableFuture<NamespaceReply>> replies = new ArrayList<>();
        for (Call call : several.calls()) {
            replies.add(serve(call, caller));
        }
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                .handle((all, anyFailure) -> answers(replies));
    }

    private CompletableFuture<NamespaceReply> serve(Call call, Caller caller) {
        try {
            Caller stamped =
                    caller.stamped(call.stamp() == null ? null : call.stamp().decoded());
            return one.handle(call.request(), stamped).toCompletableFuture();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static Answers answers(List<CompletableFuture<NamespaceReply>> replies) {
        List<Answer> answers = new ArrayList<>();
        int room = MAX_REPLY_BYTES;
        for (CompletableFuture<NamespaceReply> reply : replies) {
            try {
                byte[] encoded = room < 0 ? new byte[0] : REPLY.encode(reply.join());
                room -= encoded.length;
                answers.add(room < 0 ? AGAIN : new Answer(encoded, false));
            } catch (CompletionException e) {
                answers.add(RpcFailures.toRondoException(e).kind() == ErrorKind.RETRYABLE ? AGAIN : REFUSED);
            }
        }
        return new Answers(answers);
    }
}
