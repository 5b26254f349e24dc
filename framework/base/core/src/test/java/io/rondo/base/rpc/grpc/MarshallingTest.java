package io.rondo.base.rpc.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import org.junit.jupiter.api.Test;

class MarshallingTest {
    /** This is what gRPC reports when protobuf or Guava has another version than it was compiled with. */
    @Test
    void aConflictOfClassesIsNotTakenForAMissingPeer() {
        LinkageError conflict = new NoSuchMethodError("com.google.Library.newMethod()");
        RondoException failure = Marshalling.fromStatus(
                Status.CANCELLED
                        .withCause(new IllegalStateException("Failed to stream message", conflict))
                        .asRuntimeException(),
                "host:1");
        assertEquals(ErrorKind.INTERNAL, failure.kind());
        assertEquals("class-conflict", failure.code());
        assertTrue(failure.getMessage().contains("com.google.Library.newMethod()"), failure.getMessage());
        assertSame(conflict, failure.getCause());
    }

    /** A message is sent as a header, and a connection breaks if its headers are too long. */
    @Test
    void aLongMessageIsCutToTheSizeOfAHeader() {
        for (String letter : new String[] {"a", "ж", "中", "😀"}) {
            StatusRuntimeException sent = Marshalling.toStatus(
                    RondoException.user("bad-path", "The path " + letter.repeat(9_000) + " is bad."));
            byte[] message =
                    sent.getTrailers().get(Metadata.Key.of("rondo-message-bin", Metadata.BINARY_BYTE_MARSHALLER));
            assertTrue(message.length <= 4_000 && message.length > 1_000, letter + " " + message.length);
        }
    }

    @Test
    void anUnreachablePeerKeepsItsCause() {
        RondoException failure = Marshalling.fromStatus(
                Status.UNAVAILABLE.withDescription("io exception").asRuntimeException(), "host:1");
        assertEquals("unreachable", failure.code());
        assertTrue(failure.getCause().getMessage().contains("io exception"));
    }
}
