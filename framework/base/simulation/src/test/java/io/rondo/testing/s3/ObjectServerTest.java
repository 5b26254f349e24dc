package io.rondo.testing.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fault that silently did not happen would let every test that relies on it pass. */
@Tag("full")
class ObjectServerTest {
    @ParameterizedTest
    @EnumSource
    void theServerStoresObjectsAndItsProxyFailsAsTold(ObjectServer.Kind kind) throws IOException {
        try (ObjectServer server = new ObjectServer(kind);
                FaultyProxy proxy = new FaultyProxy(server)) {
            listsObjectsAndUploads(server);
            failsBeforeOrAfterTheServerActs(server, proxy);
            dropsConditionsAndCutsBodies(server, proxy);
        }
    }

    private static void listsObjectsAndUploads(ObjectServer server) {
        String bucket = server.newBucket();
        String awkward = "a b/ü+&'<$1>=%.txt";
        server.put(bucket, awkward, "text");
        server.send("POST", "/" + bucket + "/d/pending", Map.of("uploads", ""), new byte[0]);

        assertEquals("text", server.text(bucket, awkward));
        assertEquals(List.of(awkward), server.keys(bucket));
        assertEquals(List.of("d/pending"), server.pendingUploads(bucket));
    }

    private static void failsBeforeOrAfterTheServerActs(ObjectServer server, FaultyProxy proxy) throws IOException {
        String bucket = server.newBucket();
        List<List<String>> seen = Collections.synchronizedList(new ArrayList<>());
        proxy.on("PutObject").nth(1).slowDown();
        proxy.on("PutObject").nth(2).errorWithin200();
        proxy.on("PutObject").nth(3).loseRequest();
        proxy.on("PutObject")
                .nth(4)
                .before(() -> seen.add(server.keys(bucket)))
                .after(() -> seen.add(server.keys(bucket)))
                .loseReply();

        assertEquals(503, send(proxy, "PUT", bucket + "/1", Map.of(), "a").status());
        assertEquals(
                List.of("InternalError"),
                send(proxy, "PUT", bucket + "/2", Map.of(), "b").elements("Code"));
        assertThrows(EOFException.class, () -> send(proxy, "PUT", bucket + "/3", Map.of(), "c"));
        assertThrows(EOFException.class, () -> send(proxy, "PUT", bucket + "/4", Map.of(), "d"));
        assertEquals(200, send(proxy, "PUT", bucket + "/5", Map.of(), "e").status());
        proxy.replay(proxy.requests().get(2));

        assertEquals(List.of(List.of(), List.of("4")), seen);
        assertEquals(List.of("3", "4", "5"), server.keys(bucket));
    }

    private static void dropsConditionsAndCutsBodies(ObjectServer server, FaultyProxy proxy) throws IOException {
        String bucket = server.newBucket();
        String path = bucket + "/key";
        Map<String, String> ifAbsent = Map.of("If-None-Match", "*");
        server.put(bucket, "key", "old");
        assertEquals(412, send(proxy, "PUT", path, ifAbsent, "new").status());

        proxy.on("PutObject").dropConditions();
        proxy.on("GetObject").times(1).cutBody(2);

        assertEquals(200, send(proxy, "PUT", path, ifAbsent, "new").status());
        assertThrows(EOFException.class, () -> send(proxy, "GET", path, Map.of(), ""));
        assertEquals("new", send(proxy, "GET", path, Map.of(), "").text());
        assertEquals("3", send(proxy, "HEAD", path, Map.of(), "").header("Content-Length"));
    }

    private static Reply send(FaultyProxy proxy, String method, String path, Map<String, String> more, String body)
            throws IOException {
        Map<String, String> headers = new HashMap<>(more);
        headers.put("Host", proxy.endpoint().getAuthority());
        return Signer.sign(method, "/" + path, headers, body.getBytes(UTF_8))
                .sendTo(proxy.endpoint().getPort());
    }
}
