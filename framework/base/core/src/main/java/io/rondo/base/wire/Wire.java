package io.rondo.base.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Encodes and decodes messages of type T in protobuf's wire format, derived from a record or a sealed interface of
 * records.
 *
 * <ul>
 *   <li>The n-th component of a record is field n. Components are appended, never reordered or removed.
 *   <li>A sealed interface is a message with one field for each permitted type, in the order of its {@code permits}
 *       clause. Exactly one field is present. Alternatives are appended, never reordered or removed. Without the clause,
 *       the compiler orders the types as it meets them in other files, and a change there could make a journal unreadable.
 *   <li>int, long, boolean and enums (by ordinal) are varints. Signed numbers use zigzag, {@link Unsigned} ints do not.
 *   <li>double is fixed64. String, byte[], records and sealed interfaces are length-delimited.
 *   <li>A List is a repeated field. A Map is repeated entries, sorted by the bytes of their keys.
 *   <li>null is an absent field. An absent List, Map or Optional is empty. Unknown fields are skipped.
 * </ul>
 *
 * <p>Decoding creates only types that are reachable from T. Thread-safe.
 */
public final class Wire<T> {
    /** The maximum size of a message in bytes. Larger data belongs in files. */
    public static final int MAX_BYTES = 256 << 20;

    private static final ConcurrentHashMap<Class<?>, Wire<?>> KNOWN = new ConcurrentHashMap<>();

    private final Class<T> type;
    private final MessageSerializer serializer;
    private final int newest;

    private Wire(Class<T> type) {
        this.type = type;
        Serializers serializers = new Serializers();
        this.serializer = serializers.messageOf(type);
        this.newest = serializers.newest();
    }

    /**
     * Returns the wire format of a type. Throws WireException, with the name of the component, if the type cannot be
     * encoded.
     */
    @SuppressWarnings("unchecked")
    public static <T> Wire<T> of(Class<T> type) {
        Wire<?> known = KNOWN.get(type);
        if (known == null) {
            known = new Wire<>(type);
            KNOWN.putIfAbsent(type, known);
        }
        return (Wire<T>) known;
    }

    /**
     * Returns the feature level that a reader of the message must support: the highest {@link Since} of anything in
     * it.
     */
    public int level(T message) {
        return newest == SinceLevels.FIRST ? newest : serializer.level(message);
    }

    /**
     * Encodes a message. Equal messages give equal bytes. Refuses a message that could not be decoded, as it is too
     * large or nested too deeply.
     */
    public byte[] encode(T message) {
        byte[] bytes = serializer.encode(message, 0);
        requireSize(bytes.length);
        return bytes;
    }

    private void requireSize(int length) {
        if (length > MAX_BYTES) {
            throw new WireException(type.getSimpleName() + " of " + length + " bytes: too large");
        }
    }

    public T decode(byte[] bytes) {
        return decode(bytes, 0, bytes.length);
    }

    /**
     * Decodes a record of lists piece by piece. Each piece has the next elements of the lists, so that a long list need
     * not be in memory as a whole.
     *
     * @param size the least bytes of a piece, except for the last
     */
    public void decodeInPieces(byte[] bytes, int size, Consumer<T> pieces) {
        decodeInPieces(new ByteArrayInputStream(bytes), size, bytes.length, piece -> {
            pieces.accept(piece);
            return true;
        });
    }

    /**
     * The same for a message that is too large to be in memory as bytes.
     *
     * @param maxElement an element of more bytes is refused before it is read, unless its field is unknown
     * @param pieces returns whether to go on
     */
    public void decodeInPieces(InputStream bytes, int size, int maxElement, Predicate<T> pieces) {
        try {
            CodedInputStream fields = CodedInputStream.newInstance(bytes);
            ByteArrayOutputStream piece = new ByteArrayOutputStream();
            CodedOutputStream copy = CodedOutputStream.newInstance(piece);
            int known = type.getRecordComponents().length;
            while (!fields.isAtEnd()) {
                int tag = fields.readTag();
                if (WireFormat.getTagFieldNumber(tag) > known) {
                    fields.skipField(tag);
                } else {
                    copyField(tag, fields, copy, maxElement);
                }
                copy.flush();
                if (piece.size() >= size || fields.isAtEnd()) {
                    if (!pieces.test(decode(piece.toByteArray()))) {
                        return;
                    }
                    piece.reset();
                }
            }
        } catch (IOException e) {
            throw new WireException("not a " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }

    private static void copyField(int tag, CodedInputStream from, CodedOutputStream to, int most) throws IOException {

        to.writeUInt32NoTag(tag);
        switch (WireFormat.getTagWireType(tag)) {
            case WireFormat.WIRETYPE_VARINT -> to.writeUInt64NoTag(from.readRawVarint64());
            case WireFormat.WIRETYPE_FIXED64 -> to.writeFixed64NoTag(from.readFixed64());
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> {
                int length = from.readRawVarint32();
                if (length > most) {
                    throw new IOException("a field has " + length + " bytes, more than " + most);
                }
                to.writeByteArrayNoTag(from.readRawBytes(length));
            }
            default -> throw new IOException("a field has the type " + WireFormat.getTagWireType(tag));
        }
    }

    public T decode(byte[] bytes, int offset, int length) {
        requireSize(length);
        try {
            CodedInputStream in = CodedInputStream.newInstance(bytes, offset, length);
            in.setSizeLimit(MAX_BYTES);
            return type.cast(serializer.decode(in, 0));
        } catch (IOException e) {
            throw new WireException("not a " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }
}
