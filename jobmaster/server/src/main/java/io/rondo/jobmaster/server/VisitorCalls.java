package io.rondo.jobmaster.server;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Serves the web server as if its visitor had called, so that pages and commands have one set of rules.
 *
 * @param checked the methods that check their caller's rights
 */
record VisitorCalls(RpcServices checked) {
    /** The web server is trusted with reading only. */
    private static final List<RpcMethod<?, ?>> READING = List.of(
            ClusterProtocol.DESCRIBE,
            ClientProtocol.LIST,
            ClientProtocol.WATCH,
            ClientProtocol.PROFILE,
            ClientProtocol.ATTEMPTS,
            ClientProtocol.WORKERS,
            QueueProtocol.LIST,
            LogProtocol.READ,
            LogProtocol.READ_STACKS);

    CompletionStage<ClientProtocol.VisitorReply> serve(ClientProtocol.VisitorCall call, Caller web) {
        // A caller without a name would count as the owner of a cluster without certificates.
        if (call.user() == null || call.user().isEmpty() || call.request() == null) {
            throw RondoException.user("bad-request", "The call lacks its visitor or its request.");
        }
        RpcMethod<?, ?> method = READING.stream()
                .filter(one -> one.name().equals(call.method()))
                .findFirst()
                .orElseThrow(
                        () -> checked.forbid(web, ClientProtocol.FOR_VISITOR.name(), web.forbidden(call.method())));
        return forward(
                method,
                call.request(),
                new Caller(PeerRole.CLIENT, "", call.user(), web.serial(), web.address(), web.gone()));
    }

    private <Q, A> CompletionStage<ClientProtocol.VisitorReply> forward(
            RpcMethod<Q, A> method, byte[] request, Caller visitor) {
        return checked.handler(method)
                .handle(Wire.of(method.request()).decode(request), visitor)
                .thenApply(reply ->
                        new ClientProtocol.VisitorReply(Wire.of(method.reply()).encode(reply)));
    }
}
