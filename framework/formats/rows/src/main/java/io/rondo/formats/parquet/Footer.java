package io.rondo.formats.parquet;

import static io.rondo.formats.parquet.ThriftReader.END;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.InputFile;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.compress.SequenceFileAdvice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.parquet.format.Encoding;

/**
 * What a reader needs of a file's footer. The numbers of the fields are those of parquet.thrift. It does not change
 * once it has been read, and tasks share it.
 */
final class Footer {
    private static final String MAGIC = "PAR1";
    private static final String ENCRYPTED_MAGIC = "PARE";
    /** A file ends with the footer's length and the magic. */
    private static final int TAIL_BYTES = 8;

    /** Most footers lie within this many of a file's last bytes, but that of a large file has many row groups. */
    private static final int USUAL_BYTES = 64 << 10;

    private static final int USUAL_BYTES_OF_LARGE = 512 << 10;
    private static final int FILE_BYTES_PER_FOOTER_BYTE = 2048;

    private static final int MAX_KEPT = 16;
    private static final int MAX_KEPT_BYTES = 8 << 20;

    /** The footers of files that several tasks read, the newest first. Found by their bytes, they cannot go stale. */
    private static final Deque<Footer> KEPT = new ArrayDeque<>();

    /** The pages of one column in a row group. */
    static final class Chunk {
        long start;
        long bytes;
        long uncompressedBytes;
        long values = -1;
        int codec = -1;
        boolean encrypted;
        boolean hasPrefixes;
        boolean hasDictionary;

        /** Where its statistics are in the footer; 0 if it has none. */
        int statisticsAt;

        /** Where the two parts of its {@link PageIndex} are in the file; 0 if it has none. */
        long offsetIndexAt;

        long offsetIndexBytes;
        long columnIndexAt;
        long columnIndexBytes;
    }

    /** @param bytes of all its chunks */
    record RowGroup(long rows, long bytes, Chunk[] chunks) {
        long start() {
            return chunks[0].start;
        }
    }

    final List<RowGroup> groups = new ArrayList<>();
    final List<SchemaNode> leaves = new ArrayList<>();

    /** The leaves whose statistics are in an order that is newer than this reader. */
    final BitSet unknownOrders = new BitSet();

    final byte[] bytes;
    SchemaNode schema;
    String createdBy;

    /** Whether it has the metadata of GeoParquet. */
    boolean geo;

    /** How many leaves, from the first on, have their order named. */
    int orderedLeaves;

    /** @param keep whether other tasks will read the file too */
    static Footer of(InputFile file, boolean keep) throws IOException {
        byte[] bytes = bytes(file);
        synchronized (KEPT) {
            for (Footer kept : KEPT) {
                if (Arrays.equals(kept.bytes, bytes)) {
                    return kept;
                }
            }
        }
        Footer footer = new Footer(bytes);
        if (keep && bytes.length <= MAX_KEPT_BYTES) {
            keep(footer);
        }
        return footer;
    }

    private static void keep(Footer footer) {
        synchronized (KEPT) {
            KEPT.addFirst(footer);
            long total = 0;
            for (Footer kept : KEPT) {
                total += kept.bytes.length;
            }
            while (KEPT.size() > MAX_KEPT || total > MAX_KEPT_BYTES) {
                total -= KEPT.removeLast().bytes.length;
            }
        }
    }

    private static byte[] bytes(InputFile file) throws IOException {
        long expected =
                Math.max(USUAL_BYTES, Math.min(USUAL_BYTES_OF_LARGE, file.length() / FILE_BYTES_PER_FOOTER_BYTE));
        file.willRead(List.of(new ByteRange(Math.max(0, file.length() - expected), file.length())));
        long end = file.length() - TAIL_BYTES;
        byte[] tail = end < 0 ? new byte[TAIL_BYTES] : read(file, end, TAIL_BYTES);
        String magic = new String(tail, Integer.BYTES, MAGIC.length(), StandardCharsets.US_ASCII);
        if (!magic.equals(MAGIC)) {
            throw new BadValue(
                    magic.equals(ENCRYPTED_MAGIC)
                            ? "it is encrypted"
                            : SequenceFileAdvice.about(file)
                                    .orElse(
                                            "it has no footer, so it is in another format, was cut short, or is still being written"));
        }
        int length = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getInt();
        if (length < 0 || length > end) {
            throw new BadValue("it is damaged: its footer is longer than the file");
        }
        return read(file, end - length, length);
    }

    private static byte[] read(InputFile file, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        if (Pages.read(file, position, bytes, 0, length) < length) {
            throw new BadValue("it was cut short");
        }
        return bytes;
    }

    private Footer(byte[] bytes) {
        this.bytes = bytes;
        try {
            readFile(new ThriftReader(bytes, 0, bytes.length));
        } catch (IOException e) {
            throw new BadValue("its footer is damaged (" + e.getMessage() + ")", e);
        }
        for (RowGroup group : groups) {
            requireConsistent(group);
        }
    }

    private void readFile(ThriftReader in) throws IOException {
        boolean hasGroups = false;
        Map<String, String> metadata = new HashMap<>();
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (id) {
                case 2 -> {
                    int elements = in.list();
                    schema = SchemaNode.read(in, null, leaves);
                    for (int i = size(schema); i < elements; i++) {
                        in.choice();
                    }
                }
                case 4 -> {
                    hasGroups = true;
                    for (int count = in.list(); count > 0; count--) {
                        groups.add(readGroup(in));
                    }
                }
                case 5 -> {
                    for (int count = in.list(); count > 0; count--) {
                        readKeyValue(in, metadata);
                    }
                }
                case 6 -> createdBy = in.string();
                case 7 -> {
                    orderedLeaves = in.list();
                    for (int leaf = 0; leaf < orderedLeaves; leaf++) {
                        unknownOrders.set(leaf, in.choice() != 1); // 1 is the order of the type
                    }
                }
                default -> in.skip();
            }
        }
        if (schema == null || !hasGroups) {
            throw new IOException("the schema or the list of row groups is missing");
        }
        geo = metadata.containsKey("geo");
        if (!metadata.isEmpty()) {
            schema.mark(metadata);
        }
    }

    private void readKeyValue(ThriftReader in, Map<String, String> metadata) throws IOException {
        String key = "";
        for (int id = in.field(0); id != END; id = in.field(id)) {
            if (id == 1) {
                key = in.string();
                metadata.put(key, "");
            } else if (id == 2 && key.equals(ArrowDurations.KEY)) {
                ArrowDurations.mark(in.binary(), leaves);
            } else if (id == 2) {
                metadata.put(key, in.string());
            } else {
                in.skip();
            }
        }
    }

    private static int size(SchemaNode node) {
        int size = 1;
        for (SchemaNode child : node.children) {
            size += size(child);
        }
        return size;
    }

    private static RowGroup readGroup(ThriftReader in) throws IOException {
        Chunk[] chunks = {};
        long rows = -1;
        long bytes = 0;
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (id) {
                case 1 -> {
                    chunks = new Chunk[in.list()];
                    for (int i = 0; i < chunks.length; i++) {
                        chunks[i] = readChunk(in);
                        bytes += chunks[i].bytes;
                    }
                }
                case 3 -> rows = in.number();
                default -> in.skip();
            }
        }
        return new RowGroup(rows, bytes, chunks);
    }

    private static Chunk readChunk(ThriftReader in) throws IOException {
        Chunk chunk = new Chunk();
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (id) {
                case 3 -> readColumnMetaData(in, chunk);
                case 4 -> chunk.offsetIndexAt = in.number();
                case 5 -> chunk.offsetIndexBytes = in.number();
                case 6 -> chunk.columnIndexAt = in.number();
                case 7 -> chunk.columnIndexBytes = in.number();
                default -> {
                    chunk.encrypted |= id == 8;
                    in.skip();
                }
            }
        }
        return chunk;
    }

    private static void readColumnMetaData(ThriftReader in, Chunk chunk) throws IOException {
        long dictionary = 0;
        for (int id = in.field(0); id != END; id = in.field(id)) {
            switch (id) {
                case 2 -> {
                    for (int count = in.list(); count > 0; count--) {
                        Encoding encoding = Encoding.findByValue((int) in.number());
                        chunk.hasPrefixes |= encoding == Encoding.DELTA_BYTE_ARRAY;
                        chunk.hasDictionary |= Dictionary.isUsedBy(encoding);
                    }
                }
                case 4 -> chunk.codec = in.integer();
                case 5 -> chunk.values = in.number();
                case 6 -> chunk.uncompressedBytes = in.number();
                case 7 -> chunk.bytes = in.number();
                case 9 -> chunk.start = in.number();
                case 11 -> dictionary = in.number();
                case 12 -> {
                    chunk.statisticsAt = in.position();
                    in.skip();
                }
                default -> in.skip();
            }
        }
        if (dictionary > 0 && dictionary < chunk.start) { // some writers give 0 for none
            chunk.start = dictionary;
        }
    }

    /** No checksum covers the footer, and a wrong count would drop or repeat rows. */
    private void requireConsistent(RowGroup group) {
        if (group.rows < 0 || group.rows > 0 && (leaves.isEmpty() || group.chunks.length != leaves.size())) {
            throw new BadValue("it is damaged: a row group has " + group.rows + " rows, and " + group.chunks.length
                    + " of " + leaves.size() + " columns");
        }
        for (int i = 0; i < Math.min(group.chunks.length, leaves.size()); i++) {
            long values = group.chunks[i].values;
            if (leaves.get(i).inList && group.rows > 0 ? values < group.rows : values != group.rows) {
                throw new BadValue("it is damaged: a row group has " + group.rows + " rows, and " + values
                        + " values of " + leaves.get(i).name);
            }
        }
    }
}
