package io.rondo.plan.compress;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Recognises compressed and other binary files by their first bytes, which are those that the Unix command {@code file}
 * looks for.
 */
final class FileSignatures {
    /** How many bytes are compared; a tar archive has its mark at byte 257. */
    static final int BYTES = 265;

    private static final String SEQUENCE_FILE = "a Hadoop SequenceFile";
    private static final String ORC_FILE = "an ORC file";
    private static final String OLD_OFFICE_FILE = "a file of Excel or Word";

    /** The most that Hadoop's Snappy codec compresses at once with its default buffer of 256 KiB. */
    private static final int SNAPPY_PART = 218_422;

    /** A block has several parts only if it exceeds the codec's buffer, which is taken to hold at least this many bytes. */
    private static final int MIN_PART = 512;

    /** Deflate's blocks state no length, so as many bytes as its window holds stand for the first. */
    private static final int DEFLATE_WINDOW = 32 << 10;

    /** In hexadecimal; a dot stands for any digit. */
    private static final List<Signature> KNOWN = List.of(
            compression("gzip", 0, "1f8b08"),
            compression("bzip2", 0, "425a683.314159265359"),
            compression("bzip2", 0, "425a683.177245385090"),
            compression("zstd", 0, "28b52ffd"),
            compression("xz", 0, "fd377a585a00"),
            compression("lz4", 0, "04224d18"),
            compression("lz4", 0, "02214c18"),
            compression("snappy", 0, "ff060000734e61507059"),
            compression("compress", 0, "1f9d8."), // the third byte has the length of the codes, up to 16
            compression("compress", 0, "1f9d90"),
            other("an lzop file", 0, "894c5a4f000d0a1a"),
            other("an lzma file", 0, "5d0000....ffffffffffffffff00"), // of unknown length
            other("an lzma file", 0, "5d0000..............00000000"),
            other("an lzip file", 0, "4c5a495001"),
            compression("zip", 0, "504b0304"),
            other("a 7z archive", 0, "377abcaf271c"),
            other("a RAR archive", 0, "526172211a07"),
            other("a tar archive", 257, "757374617200"),
            other("a tar archive", 257, "7573746172202000"),
            other(OLD_OFFICE_FILE, 0, "d0cf11e0a1b11ae1"),
            other("an Arrow file", 0, "4152524f57310000"),
            other("an Arrow stream", 0, "ffffffff......0010000000"),
            other("a Feather file", 0, "4645413100000000"),
            other(ORC_FILE, 0, "4f5243....00"),
            other("an SQLite database", 0, "53514c69746520666f726d6174203300"),
            other("an HDF5 file", 0, "894844460d0a1a0a"),
            other("a PNG image", 0, "89504e470d0a1a0a"),
            other(SEQUENCE_FILE, 0, "53455106"),
            other("an Avro file", 0, "4f626a01"),
            other("a Parquet file", 0, "5041523115"));

    private FileSignatures() {}

    /** @param compression the name of a compression, or null for files that cannot be read as lines */
    private record Signature(String compression, String description, int offset, String hex) {
        boolean matches(byte[] buffer, int length) {
            if (length < offset + hex.length() / 2) {
                return false;
            }
            for (int i = 0; i < hex.length(); i++) {
                int both = buffer[offset + i / 2];
                int digit = (i % 2 == 0 ? both >> 4 : both) & 0xF;
                if (hex.charAt(i) != '.' && hex.charAt(i) != Character.forDigit(digit, 16)) {
                    return false;
                }
            }
            return true;
        }
    }

    private static String advice(String description) {
        return switch (description) {
            case SEQUENCE_FILE -> SequenceFileAdvice.TO_READ + ".";
            case ORC_FILE -> "Read it with Orc.rows.";
            case OLD_OFFICE_FILE -> "Save a workbook as .xlsx, without a password, for Excel.rows.";
            default -> "Unpack or convert it first.";
        };
    }

    private static Signature compression(String name, int offset, String hex) {
        return new Signature(name, name, offset, hex);
    }

    private static Signature other(String description, int offset, String hex) {
        return new Signature(null, description, offset, hex);
    }

    /**
     * The name of the compression of a file that begins with its signature; else empty.
     *
     * @throws UnreadableInput for archives and other files without lines
     */
    static Optional<String> compression(String uri, byte[] head, int length) throws UnreadableInput {
        for (Signature signature : KNOWN) {
            if (signature.matches(head, length)) {
                if (signature.compression() == null) {
                    throw new UnreadableInput("The file " + uri + " is " + signature.description()
                            + ", which cannot be read as lines. "
                            + advice(signature.description()));
                }
                return Optional.of(signature.compression());
            }
        }
        if (uri.toLowerCase(Locale.ROOT).endsWith(".br") && !mayBeText(head, length)) {
            throw new UnreadableInput("The file " + uri + " is compressed with Brotli by its name, which cannot be read"
                    + " here. Unpack it first.");
        }
        if (length >= 8 && (ByteBuffer.wrap(head).getInt() & 0xF0FFFFFF) == 0x502A4D18) {
            // A skippable frame, with which pzstd begins. LZ4 has the same, so what follows decides, if it is in sight.
            long next = 8
                    + Integer.toUnsignedLong(
                            Integer.reverseBytes(ByteBuffer.wrap(head).getInt(4)));
            int end = Math.min(length, BYTES);
            byte[] rest = Arrays.copyOfRange(head, (int) Math.min(next, end), end);
            return compression(uri, rest, rest.length).filter("lz4"::equals).or(() -> Optional.of("zstd"));
        }
        return Optional.empty();
    }

    /**
     * The formats without a signature as which a file that begins with these bytes is worth a trial. Few files are, so
     * most need no decoder to be loaded.
     */
    static List<FirstBlock> possibleBlocks(byte[] head, int length) {
        if (length < 8) {
            return List.of();
        }
        return beginsAsZlib(head, Math.min(length, BYTES))
                ? List.of(new FirstBlock("deflate", DEFLATE_WINDOW))
                : hadoopBlocks(head, length);
    }

    /** The two bytes of zlib's header may also begin a text, so what follows them is decompressed on trial. */
    private static boolean beginsAsZlib(byte[] head, int length) {
        if (head[0] != 0x78 || mayBeText(head, length)) {
            return false;
        }
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(head, 0, length);
            byte[] discarded = new byte[4096];
            int count;
            do {
                count = inflater.inflate(discarded);
            } while (count > 0);
            return inflater.finished() || length == BYTES && inflater.needsInput();
        } catch (DataFormatException e) {
            return false;
        } finally {
            inflater.end();
        }
    }

    /**
     * Hadoop's Snappy and LZ4 files have no mark. They begin with the length of a block and the compressed length of
     * its first part. Snappy then gives the part's own length, and LZ4 its sequences.
     */
    private static List<FirstBlock> hadoopBlocks(byte[] head, int length) {
        int block = ByteBuffer.wrap(head).getInt(0);
        int part = ByteBuffer.wrap(head).getInt(4);
        if (block <= 0
                || block >= 1 << 27
                || part < 2
                || part > Math.min(1 << 19, block + block / 6 + 32)
                || length < Math.min(BYTES, 8 + part)) {
            return List.of();
        }
        int declared = 0;
        for (int i = 8; i < Math.min(length, 12); i++) {
            declared |= (head[i] & 0x7f) << (7 * (i - 8));
            if (head[i] >= 0) {
                break;
            }
        }
        List<FirstBlock> possible = new ArrayList<>();
        if (declared == block || declared == SNAPPY_PART) {
            possible.add(new FirstBlock("snappy", block));
        }
        ByteBuffer sequences = ByteBuffer.wrap(head, 8, Math.min(part, BYTES - 8));
        if (isLz4(sequences, block, 8 + part <= BYTES)) {
            possible.add(new FirstBlock("lz4", block));
        }
        return possible;
    }

    /**
     * Follows the sequences of LZ4's block format, because binary keys may also begin with two plausible lengths. Each
     * sequence has literal bytes and then a match, which must point into the bytes before it.
     *
     * @param whole whether the buffer holds the whole part, whose decompressed length is then known
     */
    private static boolean isLz4(ByteBuffer in, int block, boolean whole) {
        int produced = 0;
        while (in.hasRemaining()) {
            int token = in.get() & 0xff;
            int literals = lz4Length(token >> 4, in);
            produced += literals;
            if (in.remaining() < literals + 2) {
                return !whole
                        || in.remaining() == literals && produced <= block && produced >= Math.min(block, MIN_PART);
            }
            in.position(in.position() + literals);
            int distance = Short.toUnsignedInt(Short.reverseBytes(in.getShort()));
            if (distance == 0 || distance > produced) {
                return false;
            }
            produced += 4 + lz4Length(token & 15, in);
        }
        return !whole;
    }

    private static int lz4Length(int inToken, ByteBuffer in) {
        int length = inToken;
        for (int last = inToken == 15 ? 255 : 0; last == 255 && in.hasRemaining(); length += last) {
            last = in.get() & 0xff;
        }
        return length;
    }

    /** Brotli has no mark at its start, and a domain of Brazil also ends in .br, so the content decides. */
    private static boolean mayBeText(byte[] head, int length) {
        CharBuffer characters = CharBuffer.allocate(BYTES);
        boolean whole = false; // the last character may be cut
        return !StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(head, 0, Math.min(length, BYTES)), characters, whole)
                .isError();
    }
}
