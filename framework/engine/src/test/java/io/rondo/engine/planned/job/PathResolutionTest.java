package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the URIs of paths in a program's arguments. */
class PathResolutionTest {
    private static final PathResolution CLUSTER =
            new PathResolution(false, List.of(new Address("127.0.0.1", 7000), new Address("127.0.0.2", 7000)));
    private static final PathResolution HERE = new PathResolution(true);

    @ParameterizedTest
    @CsvSource({
        "rondo:/in, rondo:/in",
        "rondo:///in/, rondo:/in",
        "rondo://127.0.0.1:7000/in, rondo:/in",
        "rondo://localhost:7000/in, rondo:/in",
        "'rondo://127.0.0.1:7000,127.0.0.2:7000/in', rondo:/in",
        "file:/in, file:/in",
        "FILE:/In, file:/In",
        "file:///in, file:///in",
        "file://localhost/in, file:///in",
        "hdfs://nn/in, hdfs://nn/in",
        "s3a://bucket/in, s3a://bucket/in"
    })
    void pathsOfThisClusterAndOfStoragesAreAccepted(String path, String uri) {
        assertEquals(uri, CLUSTER.uri(path));
    }

    @ParameterizedTest
    @CsvSource({
        "rondo://127.0.0.1:1/in, other-cluster",
        "rondo://127.0.0.3:7000/in, other-cluster",
        "rondo://in, bad-path",
        "rondo://in/x, bad-path",
        "file://elsewhere/in, other-host",
        "in, path-local",
        "log:12.txt, path-local"
    })
    void pathsElsewhereAreRefused(String path, String code) {
        assertEquals(
                code,
                assertThrows(RondoException.class, () -> CLUSTER.uri(path)).code());
    }

    @Test
    void anEmbeddedJobCannotUseThePathOfACluster() {
        assertEquals(
                "other-cluster",
                assertThrows(RondoException.class, () -> HERE.uri("rondo://127.0.0.1:7000/in"))
                        .code());
    }

    @ParameterizedTest
    @CsvSource({"log:12.txt", "2024-01-01T10:00.log", "a b", "100%", "é", "a%20b", "s3:x", "a+b:c"})
    void namesThatLookLikeUrisAreFiles(String name) {
        assertEquals(Path.of(name).toAbsolutePath().toUri().toString(), HERE.uri(name));
    }

    @Test
    void aRelativePathInTheStoreIsToldWhereHomeIs() {
        String message = assertThrows(RondoException.class, () -> CLUSTER.uri("rondo:in"))
                .getMessage();
        assertTrue(message.contains("rondo:/in, or rondo:/user/NAME/in"), message);
    }

    @Test
    void aLocalOutputIsToldToBeFetched() {
        String message = assertThrows(RondoException.class, () -> CLUSTER.outputUri("a/out"))
                .getMessage();
        assertTrue(
                message.contains("Write to rondo:/out and fetch the result with: bin/fs -get rondo:/out a/out"),
                message);
    }

    @Test
    void theCommandThatPutsALocalFileIntoTheStoreCanBePasted() {
        String message = assertThrows(RondoException.class, () -> CLUSTER.uri("-my notes;.txt"))
                .getMessage();
        assertTrue(message.contains("bin/fs -put './-my notes;.txt' 'rondo:/-my notes;.txt' and use"), message);
    }
}
