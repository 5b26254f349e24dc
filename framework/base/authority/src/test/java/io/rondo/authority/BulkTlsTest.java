package io.rondo.authority;

import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.base.transfer.TcpBulkNetwork;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

class BulkTlsTest extends TlsContract {
    @Override
    Address serve(PeerRole role, Secrets secrets) {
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
        return closer.add(closer.add(new TcpBulkNetwork(role, secrets)).serve(new Address("127.0.0.1", 0), echo))
                .address();
    }

    @Override
    Echo client(PeerRole role, Secrets secrets) {
        BulkNetwork network = closer.add(new TcpBulkNetwork(role, secrets));
        return (to, text) -> {
            try (InputStream in = network.client(to).read(text.getBytes(StandardCharsets.UTF_8))) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        };
    }
}
