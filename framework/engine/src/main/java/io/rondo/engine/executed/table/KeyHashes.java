package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.plan.bytes.Utf8;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.UUID;

/**
 * Hashes keys that lie in columns, of which only texts may be compact. A <em>quick</em> hash takes a string by its
 * {@code hashCode}, which the string remembers, and adds up the parts of a time or a UUID, so anybody can make keys that
 * collide. A <em>thorough</em> one takes each character and part, and keys that collide under one seed do not under
 * another.
 */
public final class KeyHashes {
    /** Chooses partitions, so it is the same in every JVM and in every release. */
    static final KeyHashes SHARED = new KeyHashes(0, false);

    /** For tables in memory that notice collisions, and then change to {@link #THOROUGH}. See {@link TableHash}. */
    static final KeyHashes QUICK = new KeyHashes(TableHash.SEED, false);

    static final KeyHashes THOROUGH = thorough(TableHash.SEED);

    private static final long FACTOR = 0x9E3779B97F4A7C15L;
    private static final long NULL = 0x5851F42D4C957F2DL;

    private final long seed;
    private final boolean thorough;

    private KeyHashes(long seed, boolean thorough) {
        this.seed = seed;
        this.thorough = thorough;
    }

    static KeyHashes thorough(long seed) {
        return new KeyHashes(mix(seed), true);
    }

    /** Gives each long another one. So keys of one number are equal if their hashes are. */
    static long mix(long bits) {
        long once = bits * FACTOR;
        long twice = (once ^ once >>> 32) * FACTOR;
        return twice ^ twice >>> 32;
    }

    /** Puts the hash of each listed row at the row's place in the list. */
    void hash(Shape shape, Column[] keys, int[] rows, int count, long[] hashes) {
        Arrays.fill(hashes, 0, count, seed);
        for (int i = 0; i < shape.width() - (shape.isRecord() ? 1 : 0); i++) {
            Column column = keys[i];
            if (column.compact != null) {
                addTexts(column, rows, count, hashes);
            } else if (column.numbers != null && column.nulls == null) {
                addNumbers(column.numbers, rows, count, hashes);
            } else if (column.numbers != null) {
                addNullable(column, rows, count, hashes);
            } else if (thorough || shape.columns().get(i) == byte[].class) {
                addThoroughly(column.objects, rows, count, hashes);
            } else if (shape.columns().get(i) == String.class) {
                addStrings(column.objects, rows, count, hashes);
            } else {
                addObjects(column.objects, rows, count, hashes);
            }
        }
    }

    private static void addNumbers(long[] numbers, int[] rows, int count, long[] hashes) {
        for (int i = 0; i < count; i++) {
            hashes[i] = mix(hashes[i] + numbers[rows[i]]);
        }
    }

    private void addNullable(Column column, int[] rows, int count, long[] hashes) {
        for (int i = 0; i < count; i++) {
            hashes[i] = mix(hashes[i] + (column.nulls[rows[i]] ? NULL + seed : column.numbers[rows[i]]));
        }
    }

    private static void addStrings(Object[] strings, int[] rows, int count, long[] hashes) {
        for (int i = 0; i < count; i++) {
            String text = (String) strings[rows[i]];
            hashes[i] = mix(hashes[i] + (text == null ? NULL : text.hashCode()));
        }
    }

    /** A compact text has the hash of its string. */
    private void addTexts(Column texts, int[] rows, int count, long[] hashes) {
        for (int i = 0; i < count; i++) {
            hashes[i] = thorough
                    ? mix(withParts(hashes[i], Compact.getString(texts, rows[i])))
                    : mix(hashes[i]
                            + (texts.isNull(rows[i])
                                    ? NULL
                                    : Utf8.hashCode(texts.packed.bytes, texts.start(rows[i]), texts.length(rows[i]))));
        }
    }

    private static void addObjects(Object[] objects, int[] rows, int count, long[] hashes) {
        for (int i = 0; i < count; i++) {
            hashes[i] = mix(hashes[i] + bitsOf(objects[rows[i]]));
        }
    }

    private void addThoroughly(Object[] objects, int[] rows, int count, long[] hashes) {
        for (int i = 0; i < count; i++) {
            hashes[i] = mix(withParts(hashes[i], objects[rows[i]]));
        }
    }

    private long withParts(long hash, Object key) {
        if (key instanceof String text) {
            return TableHash.add(hash, text);
        } else if (key instanceof byte[] bytes) {
            return TableHash.add(hash, bytes, 0, bytes.length);
        } else if (key instanceof Instant time) {
            return TableHash.add(TableHash.add(hash, time.getEpochSecond()), time.getNano());
        } else if (key instanceof LocalDateTime time) {
            return withParts(withParts(hash, time.toLocalDate()), time.toLocalTime());
        } else if (key instanceof UUID id) {
            return TableHash.add(TableHash.add(hash, id.getMostSignificantBits()), id.getLeastSignificantBits());
        }
        return TableHash.add(hash, key == null ? NULL + seed : bitsOf(key));
    }

    /** Java does not specify the hash codes of these classes. */
    private static long bitsOf(Object key) {
        if (key instanceof LocalDate date) {
            return DateNumbers.of(date);
        } else if (key instanceof Enum<?> constant) {
            return ordinalOf(constant);
        } else if (key instanceof Instant time) {
            return time.getEpochSecond() * FACTOR + time.getNano();
        } else if (key instanceof LocalDateTime time) {
            return bitsOf(time.toLocalDate()) * FACTOR + bitsOf(time.toLocalTime());
        } else if (key instanceof LocalTime time) {
            return time.toNanoOfDay();
        } else if (key instanceof YearMonth month) {
            return 12L * month.getYear() + month.getMonthValue();
        }
        return key instanceof UUID id ? id.getMostSignificantBits() * FACTOR + id.getLeastSignificantBits() : NULL;
    }

    @SuppressWarnings("EnumOrdinal") // all tasks of a job have the same classes
    private static int ordinalOf(Enum<?> constant) {
        return constant.ordinal();
    }

    /** Whether two rows have the same key. */
    public static boolean equal(Column[] one, int row, Column[] other, int otherRow) {
        for (int i = 0; i < one.length; i++) {
            if (!equal(one[i], row, other[i], otherRow)) {
                return false;
            }
        }
        return true;
    }

    /** The same for one column. One that is missing has 0 in all rows. */
    static boolean equal(Column one, int row, Column other, int otherRow) {
        if (one == null || other == null) {
            return (one == null || one.numbers[row] == 0) && (other == null || other.numbers[otherRow] == 0);
        } else if (one.compact != null || other.compact != null) {
            return one.compact != null
                    ? TextKeys.equal(one, row, other, otherRow)
                    : TextKeys.equal(other, otherRow, one, row);
        } else if (one.numbers == null) {
            Object x = one.objects[row];
            Object y = other.objects[otherRow];
            return x == y
                    || (x != null && (x instanceof byte[] bytes ? Arrays.equals(bytes, (byte[]) y) : x.equals(y)));
        }
        return one.isNull(row)
                ? other.isNull(otherRow)
                : !other.isNull(otherRow) && one.numbers[row] == other.numbers[otherRow];
    }

    /** Whether the keys are single numbers, none of them null, or all the same nothing. */
    static boolean areNumbers(Shape shape, Column[] keys) {
        if (shape.width() == 0) {
            return true;
        }
        boolean single = shape.isRecord() ? shape.width() == 2 && keys[1] == null : shape.width() == 1;
        return single && isPlainNumbers(keys[0]);
    }

    /** Whether rows of a column are equal exactly if their numbers are. */
    static boolean isPlainNumbers(Column column) {
        return column != null && column.numbers != null && column.compact == null && column.nulls == null;
    }
}
