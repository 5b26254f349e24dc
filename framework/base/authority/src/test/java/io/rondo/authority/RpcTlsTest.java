package io.rondo.authority;

import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

class RpcTlsTest extends TlsContract {
    private static final RpcMethod<Note, Note> ECHO =
            new RpcMethod<>("test/echo", Note.class, Note.class, Set.of(PeerRole.values()));

    record Note(String text) {}

    @Override
    Address serve(PeerRole role, Secrets secrets, String bind, String announced) {
        RpcServices services = new RpcServices().on(ECHO, (note, caller) -> {
            served.add(caller.principal().toString());
            return CompletableFuture.completedFuture(note);
        });
        return closer.add(closer.add(new GrpcNetwork(role, secrets, announced)).serve(new Address(bind, 0), services))
                .address();
    }

    @Override
    Echo client(PeerRole role, Secrets secrets) {
        RpcNetwork network = closer.add(new GrpcNetwork(role, secrets));
        return (to, text) -> network.client(to)
                .await(ECHO, new Note(text), Duration.ofMinutes(1))
                .text();
    }
}
