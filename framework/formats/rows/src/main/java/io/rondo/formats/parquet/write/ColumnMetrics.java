package io.rondo.formats.parquet.write;

/**
 * What the footer says of a column, summed over the row groups.
 *
 * @param id as {@link FileField#id}
 * @param repeated whether it lies within a list or a map
 * @param entries the number of values and nulls
 * @param min as Parquet's statistics store it; null if all entries are null or one is NaN, and so is {@code max}
 */
@SuppressWarnings("ArrayRecordComponent")
public record ColumnMetrics(
        int id, boolean repeated, long storedBytes, long entries, long nulls, boolean hasNaN, byte[] min, byte[] max) {}
