package io.rondo.base.rpc.grpc;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.text.Excerpt;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Wire;
import io.rondo.base.wire.WireException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Translates methods, messages and errors for gRPC. */
final class Marshalling {
    static final Metadata.Key<String> PASS = key("rondo-pass");
    /** The sender's feature levels; part of each request and reply. */
    static final Metadata.Key<String> LEVELS = key("rondo-levels");

    /** Empty in a request, which so asks for the times of {@link ClockOffsets} in its reply. */
    static final Metadata.Key<String> TIMES = key("rondo-times");

    /** Part of a request within a session: five int64, the first two for the session's id. */
    static final Metadata.Key<byte[]> STAMP = Metadata.Key.of("rondo-stamp-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final int STAMP_BYTES = 5 * Long.BYTES;

    private static final Metadata.Key<String> KIND = key("rondo-kind");
    private static final Metadata.Key<String> CODE = key("rondo-code");
    private static final Metadata.Key<byte[]> MESSAGE =
            Metadata.Key.of("rondo-message-bin", Metadata.BINARY_BYTE_MARSHALLER);
    /** The maximum size of a message in bytes, sent or received. */
    static final int MAX_BYTES = 8 << 20;
    /** The maximum length of an error message in bytes; longer ones are cut, as they are sent as headers. */
    private static final int MAX_TEXT = 4_000;

    private static final MethodDescriptor.Marshaller<byte[]> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] message) {
            return new MessageStream(message);
        }

        @Override
        public byte[] parse(InputStream in) {
            try {
                return in instanceof KnownLength ? in.readNBytes(in.available()) : in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private Marshalling() {}

    /** gRPC would copy any other stream through a new buffer of 8 KiB. */
    private static final class MessageStream extends ByteArrayInputStream implements Drainable {
        MessageStream(byte[] message) {
            super(message);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            return (int) transferTo(target);
        }
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    /**
     * Returns the method as gRPC sees it. Its messages are byte arrays, as gRPC would hide from callers why a message
     * could not be encoded or decoded.
     */
    static MethodDescriptor<byte[], byte[]> descriptor(RpcMethod<?, ?> method) {
        return MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(method.name())
                .setRequestMarshaller(BYTES)
                .setResponseMarshaller(BYTES)
                .build();
    }

    /** Encodes a message. Refuses one that is too large for the peer. */
    static <T> byte[] encode(Class<T> type, T message) {
        byte[] bytes = Wire.of(type).encode(message);
        if (bytes.length > MAX_BYTES) {
            throw RondoException.user(
                    "message-too-large",
                    "A " + type.getSimpleName() + " has " + bytes.length + " bytes, and a message can have " + MAX_BYTES
                            + ".");
        }
        return bytes;
    }

    /**
     * Decodes a message. Throws USER {@code bad-message}, or {@code wrong-version} if only a later version can read
     * it.
     */
    static <T> T decode(Class<T> type, byte[] message) {
        try {
            return Wire.of(type).decode(message);
        } catch (WireException e) {
            throw e.refusal();
        }
    }

    static byte[] encode(RequestStamp stamp) {
        return ByteBuffer.allocate(STAMP_BYTES)
                .putLong(stamp.session().getMostSignificantBits())
                .putLong(stamp.session().getLeastSignificantBits())
                .putLong(stamp.ticket())
                .putLong(stamp.number())
                .putLong(stamp.lowestAwaited())
                .array();
    }

    /** Returns null for a request outside a session. Later versions may append to a stamp. */
    static RequestStamp stamp(Metadata headers) {
        byte[] bytes = headers.get(STAMP);
        if (bytes == null) {
            return null;
        }
        if (bytes.length < STAMP_BYTES) {
            throw RondoException.user("bad-request", "The request's session or number is not valid.");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new RequestStamp(new UUID(in.getLong(), in.getLong()), in.getLong(), in.getLong(), in.getLong());
    }

    static StatusRuntimeException toStatus(Throwable failure) {
        RondoException known = RpcFailures.toRondoException(failure);
        Metadata trailers = new Metadata();
        trailers.put(KIND, known.kind().name());
        trailers.put(CODE, known.code());
        trailers.put(MESSAGE, text(known.getMessage()));
        return Status.ABORTED.asRuntimeException(trailers);
    }

    private static byte[] text(String message) {
        byte[] text = message.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        for (int length = MAX_TEXT; text.length > MAX_TEXT; length = length * 3 / 4) {
            text = Excerpt.shortened(message, length).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        }
        return text;
    }

    static RondoException fromStatus(Throwable failure, String peer) {
        if (failure instanceof StatusRuntimeException status) {
            Metadata trailers = status.getTrailers();
            if (trailers != null && trailers.containsKey(CODE)) {
                if (!statesLevels(trailers)) {
                    return older(peer);
                }
                byte[] message = trailers.get(MESSAGE);
                return new RondoException(
                        ErrorKind.valueOf(trailers.get(KIND)),
                        trailers.get(CODE),
                        message == null ? "" : new String(message, java.nio.charset.StandardCharsets.UTF_8));
            }
            Optional<LinkageError> conflict = causes(status.getStatus())
                    .filter(LinkageError.class::isInstance)
                    .map(LinkageError.class::cast)
                    .findFirst();
            if (conflict.isPresent()) {
                return conflictingClasses(conflict.get());
            }
            Optional<RondoException> untrusted = Tls.refusal(status, peer);
            if (untrusted.isPresent()) {
                return untrusted.get();
            }
            if (connectionEnded(status.getStatus()) || speaksAnotherProtocol(status.getStatus())) {
                return unreachable(peer, status);
            }
            return switch (status.getStatus().getCode()) {
                case DEADLINE_EXCEEDED ->
                    RondoException.retryable(ErrorCode.DEADLINE_EXCEEDED, "No answer from " + peer + " in time.");
                case UNIMPLEMENTED -> RondoException.user(ErrorCode.NO_SUCH_METHOD, "Not served at " + peer + ".");
                case UNAVAILABLE, CANCELLED -> unreachable(peer, status);
                default ->
                    new RondoException(
                            ErrorKind.INTERNAL,
                            "internal",
                            "The call to " + peer + " failed: " + status.getStatus(),
                            status);
            };
        }
        return new RondoException(
                ErrorKind.INTERNAL, "internal", "The call to " + peer + " failed: " + failure, failure);
    }

    /**
     * Returns true if the call failed because its connection ended. gRPC does not always report this as UNAVAILABLE:
     * a call that is written to a connection that was just closed fails as UNKNOWN. Causes do not cross the wire, so
     * an IOException among them comes from the connection on this side.
     */
    private static boolean connectionEnded(Status status) {
        return causes(status).anyMatch(IOException.class::isInstance);
    }

    /** Another program may have taken the port of a daemon that has died. */
    private static boolean speaksAnotherProtocol(Status status) {
        return causes(status)
                .anyMatch(
                        cause -> cause instanceof Http2Exception broken && broken.error() == Http2Error.PROTOCOL_ERROR);
    }

    private static Stream<Throwable> causes(Status status) {
        return Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause);
    }

    /** gRPC reports an error of this process as CANCELLED, as if the peer were to blame. */
    private static RondoException conflictingClasses(LinkageError conflict) {
        return new RondoException(
                ErrorKind.INTERNAL,
                "class-conflict",
                "The call was not sent, because classes of this process do not fit together: " + conflict
                        + ". Look for another version of that library on the class path.",
                conflict);
    }

    /** Returns true if a reply comes from a version that has feature levels. */
    static boolean statesLevels(Metadata trailers) {
        return trailers.containsKey(LEVELS);
    }

    static RondoException older(String peer) {
        return RondoException.user(
                ErrorCode.WRONG_VERSION,
                "The version of Rondo at " + peer + " is older than feature levels, and this one supports "
                        + FeatureLevels.PEERS
                        + ". Use the same version on both sides: see docs/operate/upgrade.md.");
    }

    private static RondoException unreachable(String peer, StatusRuntimeException cause) {
        return new RondoException(
                ErrorKind.RETRYABLE, ErrorCode.UNREACHABLE, "Nothing answers at " + peer + ".", cause);
    }

    /**
     * Returns the supported feature levels that have everything in the message. A peer without any must not read it.
     */
    static <T> FeatureLevels levelsFor(FeatureLevels supported, Class<T> type, T message) {
        return supported.from(Wire.of(type).level(message));
    }
}
