package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcServices;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class VisitorCallsTest {
    private final List<String> served = new ArrayList<>();
    private final VisitorCalls calls = new VisitorCalls(
            new RpcServices().on(ClientProtocol.WORKERS, this::record).on(ClientProtocol.KILL, this::record));

    private <Q, A> CompletableFuture<A> record(Q request, Caller caller) {
        served.add(caller.principal() + ": " + request);
        return new CompletableFuture<>();
    }

    private void call(String visitor, RpcMethod<?, ?> method) {
        calls.serve(
                new ClientProtocol.VisitorCall(visitor, method.name(), new byte[0]),
                new Caller(PeerRole.WEB, "", "host", "1", "", () -> false));
    }

    @Test
    void theWebServerOnlyReadsAndOnlyForANamedPerson() {
        call("ann", ClientProtocol.WORKERS);
        assertEquals(
                "forbidden",
                assertThrows(RondoException.class, () -> call("ann", ClientProtocol.KILL))
                        .code());
        assertEquals(
                "bad-request",
                assertThrows(RondoException.class, () -> call("", ClientProtocol.WORKERS))
                        .code());
        assertEquals(List.of("client ann: ListWorkers[]"), served);
    }
}
