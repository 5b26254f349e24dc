package io.rondo.engine.data.shuffle;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;

/**
 * All records of a shuffle in a hash table, for lookups and hash joins. Records stay encoded, so the table is compact,
 * and the tasks of a process can share it. Immutable.
 *
 * <pre>
 * slot   hash:32 address:32                                0 if free; open addressing
 * entry  next:int32 keyLength valueLength key value        next is the address of the key's next entry, or 0
 * </pre>
 */
public final class BroadcastTable {
    /** The memory of a record besides its key and value, in bytes, on average. */
    public static final int RECORD_OVERHEAD = 24;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    /** An address is a page's number and an offset of so many bits. */
    private static final int PAGE_BITS = 18;

    private static final int PAGE = 1 << PAGE_BITS;
    private static final int MAX_PAGES = 1 << Integer.SIZE - PAGE_BITS;
    private static final int MAX_HEADER = 14;

    /** All addresses together reach this many bytes of keys and values. */
    public static final long MAX_BYTES = 1L << Integer.SIZE;

    /** While a table is built, a record has at least this many bytes outside the pages: in the list and the slots. */
    private static final long INDEX_BYTES = 18;

    /** So many slots are prefetched together when the table is built. */
    private static final int BATCH = 64;

    private final byte[][] pages;
    private final long[] slots;
    private byte[] repeatedKey;

    /** The records need more memory than their table may have. */
    public static final class TooLarge extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        private TooLarge(long maxBytes) {
            super("A lookup has more than " + (maxBytes >> 20) + " MiB. Use a join in its place.");
        }
    }

    /** Collects the records of one table, so that its size is known before they are indexed. For one thread. */
    public static final class Builder {
        /** Page 0 is not used, so that no address is 0. */
        private final byte[][] pages = new byte[MAX_PAGES][];

        private final LongStream.Builder slots = LongStream.builder();
        private int records;
        private int lastPage;
        private ByteOutput tail = new ByteOutput(0);

        private final long maxBytes;
        private long pageBytes;

        public Builder() {
            this(Long.MAX_VALUE);
        }

        /** @param maxBytes the memory above which {@link TooLarge} is thrown */
        public Builder(long maxBytes) {
            this.maxBytes = maxBytes;
        }

        /** Throws {@link TooLarge} if this many more bytes of records would not fit. */
        public void requireRoom(long bytes) {
            if (pageBytes + records * INDEX_BYTES + bytes > maxBytes) {
                throw new TooLarge(maxBytes);
            }
        }

        /** Adds a copy of a record. Its key begins at index 0. */
        public void add(byte[] key, int keyLength, byte[] value, int valueOffset, int valueLength) {
            int address = allocate(MAX_HEADER + keyLength + valueLength);
            INTS.set(tail.bytes, tail.position, 0);
            tail.position += Integer.BYTES;
            tail.writeLength(keyLength);
            tail.writeLength(valueLength);
            tail.write(key, 0, keyLength);
            tail.write(value, valueOffset, valueLength);
            slots.add(TableHash.of(key, 0, keyLength) << Integer.SIZE | Integer.toUnsignedLong(address));
            records++;
        }

        private int allocate(int bytes) {
            if (Math.min(tail.limit, PAGE) - tail.position < bytes) {
                if (++lastPage == MAX_PAGES) {
                    throw new TooLarge(MAX_BYTES);
                }
                int size = Math.max(PAGE, bytes);
                requireRoom(size);
                pageBytes += size;
                tail = new ByteOutput(size);
                pages[lastPage] = tail.bytes;
            }
            return lastPage << PAGE_BITS | tail.position;
        }

        /** Makes the table. The builder cannot be used afterwards. */
        public BroadcastTable build() {
            BroadcastTable table = new BroadcastTable(pages, records);
            PrimitiveIterator.OfLong all = slots.build().iterator();
            while (all.hasNext()) {
                table.indexBatch(all);
            }
            return table;
        }
    }

    /** At most three quarters of the slots will be used. */
    private BroadcastTable(byte[][] pages, int records) {
        this.pages = pages;
        this.slots = new long[2 * Integer.highestOneBit(records + records / 3 + 1)];
    }

    /**
     * Indexes the next records. Their slots are first read in a loop of their own, so that the cache misses overlap;
     * the values are stored only to keep the compiler from dropping these reads.
     */
    private void indexBatch(PrimitiveIterator.OfLong all) {
        long[] batch = new long[BATCH];
        long[] prefetched = new long[BATCH];
        int count = 0;
        while (count < BATCH && all.hasNext()) {
            batch[count++] = all.nextLong();
        }
        for (int i = 0; i < count; i++) {
            prefetched[i] = slots[hashOf(batch[i]) & slots.length - 1];
        }
        for (int i = 0; i < count; i++) {
            int slot = firstOfHash(hashOf(batch[i]));
            slots[slots[slot] == 0 ? slot : link(batch[i])] = batch[i];
        }
    }

    /** Puts an entry before the earlier ones of its key, if there are any, and returns the key's slot. */
    private int link(long added) {
        ByteInput entry = new ByteInput();
        int address = (int) added;
        int keyLength = open(address, entry);
        byte[] page = entry.bytes;
        int keyEnd = entry.position;
        int slot = slot(hashOf(added), page, keyEnd - keyLength, keyEnd, entry);
        INTS.set(page, address & PAGE - 1, (int) slots[slot]);
        if (slots[slot] != 0 && (repeatedKey == null || repeatedKey.length == 0)) {
            repeatedKey = Arrays.copyOfRange(page, keyEnd - keyLength, keyEnd);
        }
        return slot;
    }

    private static int hashOf(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    /** The slot of the key, or the free one where it belongs. */
    private int slot(int hash, byte[] key, int from, int to, ByteInput entry) {
        int slot = hash & slots.length - 1;
        while (slots[slot] != 0 && !(hashOf(slots[slot]) == hash && hasKey((int) slots[slot], key, from, to, entry))) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    private boolean hasKey(int address, byte[] key, int from, int to, ByteInput entry) {
        int length = open(address, entry);
        return length == to - from && ByteScan.equal(key, from, entry.bytes, entry.position - length, length);
    }

    /** The first slot that has this hash or is free. */
    private int firstOfHash(int hash) {
        int slot = hash & slots.length - 1;
        while (slots[slot] != 0 && hashOf(slots[slot]) != hash) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    /** Reads the cache lines of a short entry. */
    private int touch(int address) {
        byte[] page = pages[address >>> PAGE_BITS];
        return address == 0 ? 0 : page[address & PAGE - 1] + page[address + 32 & PAGE - 1];
    }

    /** Points the input at an entry's value, and returns the length of the key before it. */
    private int open(int address, ByteInput entry) {
        entry.bytes = pages[address >>> PAGE_BITS];
        entry.position = (address & PAGE - 1) + Integer.BYTES;
        int keyLength = entry.readLength();
        int valueLength = entry.readLength();
        entry.position += keyLength;
        entry.limit = entry.position + valueLength;
        return keyLength;
    }

    /** An encoded key that has several records, if there is one. It has no bytes only if there is no other. */
    public Optional<byte[]> repeatedKey() {
        return Optional.ofNullable(repeatedKey);
    }

    /** A reader for one thread. */
    public Reader reader(Codec<Object> keyCodec, Codec<Object> valueCodec) {
        return new Reader(keyCodec, valueCodec);
    }

    /** Finds and decodes the values of keys. */
    public final class Reader {
        private final Codec<Object> keyCodec;
        private final Codec<Object> valueCodec;
        private final ByteOutput encoded = new ByteOutput(64);
        private final ByteInput entry = new ByteInput();
        private int address;
        private Object ofNoKey;
        /** The sum of prefetched bytes. Without it, the compiler would not read them. */
        @SuppressWarnings("unused")
        private int touched;

        private Reader(Codec<Object> keyCodec, Codec<Object> valueCodec) {
            this.keyCodec = keyCodec;
            this.valueCodec = valueCodec;
        }

        /**
         * The first value of a key, or null. An aggregate of all records has no key and is asked for each record, so it
         * is decoded only once, unless it can be changed.
         */
        public Object get(Object key) {
            if (key == null && ofNoKey != null) {
                return ofNoKey;
            }
            Object value = find(key) ? next() : null;
            if (key == null && value != null && ImmutableTypes.isImmutable(value)) {
                ofNoKey = value;
            }
            return value;
        }

        /** Moves to the values of a key, and returns whether it has any. Null has none, unless the keys are Void. */
        public boolean find(Object key) {
            if (isUnknown(key)) {
                return moveTo(0);
            }
            encoded.position = 0;
            keyCodec.write(key, encoded);
            int hash = (int) TableHash.of(encoded.bytes, 0, encoded.position);
            address = (int) slots[slot(hash, encoded.bytes, 0, encoded.position, entry)];
            return hasNext();
        }

        /**
         * Finds several keys at once, and returns a place for each, for {@link #moveTo}. Each search in a large table
         * misses the cache twice. The short loops here let the processor wait for many misses at the same time (group
         * prefetching: Chen et al., ICDE 2004).
         */
        public int[] findAll(Object[] wanted, int count) {
            int[] ends = new int[count + 1];
            int[] hashes = new int[count];
            int[] places = new int[count];
            encoded.position = 0;
            for (int i = 0; i < count; i++) {
                keyCodec.write(wanted[i], encoded);
                ends[i + 1] = encoded.position;
            }
            for (int i = 0; i < count; i++) {
                hashes[i] = (int) TableHash.of(encoded.bytes, ends[i], ends[i + 1] - ends[i]);
            }
            for (int i = 0; i < count; i++) {
                places[i] = (int) slots[hashes[i] & slots.length - 1];
            }
            for (int i = 0; i < count; i++) {
                places[i] = places[i] == 0 ? 0 : (int) slots[firstOfHash(hashes[i])];
            }
            for (int i = 0; i < count; i++) {
                touched += touch(places[i]);
            }
            for (int i = 0; i < count; i++) {
                if (isUnknown(wanted[i])) {
                    places[i] = 0;
                } else if (places[i] != 0 && !hasKey(places[i], encoded.bytes, ends[i], ends[i + 1], entry)) {
                    places[i] = (int) slots[slot(hashes[i], encoded.bytes, ends[i], ends[i + 1], entry)];
                }
            }
            return places;
        }

        /** Like {@link #find}, for a key that {@link #findAll} has searched. */
        public boolean moveTo(int place) {
            address = place;
            return hasNext();
        }

        /** Whether a key is null and has another type than Void, so that it equals no key. */
        public boolean isUnknown(Object key) {
            return key == null && keyCodec.fixedLength() != 0;
        }

        public boolean hasNext() {
            return address != 0;
        }

        /** The key's next value, the last one added first. */
        public Object next() {
            open(address, entry);
            address = (int) INTS.get(entry.bytes, address & PAGE - 1);
            return Copies.detached(valueCodec.read(entry));
        }
    }
}
