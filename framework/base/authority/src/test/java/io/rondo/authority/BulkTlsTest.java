package io.rondo.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkClient;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.base.transfer.TcpBulkNetwork;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BulkTlsTest extends TlsContract {
    @Override
    Address serve(PeerRole role, Secrets secrets, String bind, String announced) {
        BulkHandler echo = new BulkHandler() {
            @Override
            public BulkSource read(byte[] request, Caller caller) {
                served.add(caller.principal().toString());
                return new BulkSource.Memory(ByteBuffer.wrap(request));
            }

            @Override
            public BulkSink write(byte[] request, Caller caller) {
                throw caller.forbidden("write");
            }
        };
        return closer.add(
                        closer.add(new TcpBulkNetwork(role, secrets, announced)).serve(new Address(bind, 0), echo))
                .address();
    }

    @Override
    Echo client(PeerRole role, Secrets secrets) {
        return echo(closer.add(new TcpBulkNetwork(role, secrets))::client);
    }

    private static Echo echo(Function<Address, BulkClient> clients) {
        return (to, text) -> {
            try (InputStream in = clients.apply(to).read(text.getBytes(StandardCharsets.UTF_8))) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        };
    }

    private Secrets bundle(Holder holder) throws Exception {
        return Secrets.load(authority.renew(holder, Authority.DEFAULT_LIFETIME));
    }

    @Test
    void aPoolServesAtAnyHostButOnlyThoseWhoExpectAWorker() throws Exception {
        Secrets pool = bundle(Holder.pool("spot"));
        BulkNetwork network = closer.add(new TcpBulkNetwork(PeerRole.WORKER, pool));

        for (String name : List.of("127.0.0.1", "localhost")) {
            Address worker = serve(PeerRole.WORKER, pool, "127.0.0.1", name);
            assertEquals("hello", echo(network::workerClient).send(worker, "hello"));
            assertRefused("pool spot", echo(network::client), worker); // though a connection is idle
        }

        assertEquals(List.of("worker spot", "worker spot"), served);
        assertRefused("certificate of the storage", echo(network::workerClient), server);
    }

    @Test
    void aWorkerOfNoPoolMustHaveTheRightName() throws Exception {
        Secrets named = bundle(Holder.host(List.of("localhost"), Set.of(PeerRole.WORKER), false));
        Echo caller = echo(closer.add(new TcpBulkNetwork(PeerRole.WORKER, named))::workerClient);
        Address worker = serve(PeerRole.WORKER, named, "127.0.0.1", "localhost");

        assertEquals("hello", caller.send(worker, "hello"));
        assertRefused("not for the name", caller, new Address("127.0.0.1", worker.port()));
    }

    @Test
    void aRevokedPoolNeitherServesNorCalls() throws Exception {
        Secrets pool = bundle(Holder.pool("spot"));
        Address worker = serve(PeerRole.WORKER, pool);
        authority.revoke("spot");
        Secrets other = bundle(Holder.pool("other"));

        assertRefused(
                "was revoked", echo(closer.add(new TcpBulkNetwork(PeerRole.WORKER, other))::workerClient), worker);
        assertRefused(
                "was revoked",
                echo(closer.add(new TcpBulkNetwork(PeerRole.WORKER, pool))::workerClient),
                serve(PeerRole.WORKER, other));
    }

    @Test
    void aPoolOfAnotherAuthorityIsRefused() throws Exception {
        Address worker = serve(
                PeerRole.WORKER,
                Secrets.load(authority("theirs").renew(Holder.pool("spot"), Authority.DEFAULT_LIFETIME)));

        assertRefused(
                "another authority",
                echo(closer.add(new TcpBulkNetwork(PeerRole.WORKER, bundle(Holder.pool("spot"))))::workerClient),
                worker);
    }
}
