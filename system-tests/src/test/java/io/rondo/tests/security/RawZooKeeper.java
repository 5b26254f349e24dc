package io.rondo.tests.security;

import io.rondo.base.rpc.Address;
import io.rondo.base.security.CertifiedKey;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;

/** A session with ZooKeeper that shows any certificate. Unlike ZooKeeper's client, it fails when it is refused. */
final class RawZooKeeper implements AutoCloseable {
    private static final int SESSION_MILLIS = 20_000;

    /** Where a reply has its error code, after the numbers of the request and the transaction. */
    private static final int ERROR_AT = Integer.BYTES + Long.BYTES;

    private final SSLSocket socket;

    RawZooKeeper(Address server, Optional<CertifiedKey> key) throws Exception {
        socket = RawTls.connect(server, key);
    }

    /** Whether a holder of this secret, which may be empty, gets to read or to change the path. Changes nothing. */
    boolean mayUse(String path, byte[] secret) {
        try {
            exchange(new ConnectRequest(0, 0, SESSION_MILLIS, 0, new byte[16], false));
            if (secret.length > 0) {
                byte[] digest = ("rondo:" + HexFormat.of().formatHex(secret)).getBytes(StandardCharsets.US_ASCII);
                isAllowed(OpCode.auth, new AuthPacket(0, "digest", digest));
            }
            return isAllowed(OpCode.getChildren, new GetChildrenRequest(path, false))
                    || isAllowed(OpCode.setData, new SetDataRequest(path, new byte[0], Integer.MAX_VALUE));
        } catch (IOException refused) {
            return false;
        }
    }

    private boolean isAllowed(int operation, org.apache.jute.Record request) throws IOException {
        int error = exchange(new RequestHeader(1, operation), request).getInt(ERROR_AT);
        return Set.of(KeeperException.Code.OK, KeeperException.Code.NONODE, KeeperException.Code.BADVERSION)
                .contains(KeeperException.Code.get(error));
    }

    private ByteBuffer exchange(org.apache.jute.Record... parts) throws IOException {
        ByteArrayOutputStream packet = new ByteArrayOutputStream();
        for (org.apache.jute.Record part : parts) {
            part.serialize(BinaryOutputArchive.getArchive(packet), "");
        }
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + packet.size())
                        .putInt(packet.size())
                        .put(packet.toByteArray())
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
