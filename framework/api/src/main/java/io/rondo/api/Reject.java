package io.rondo.api;

/**
 * A row that could not be read, or a record for which a function has thrown; see {@link WithRejects}.
 *
 * @param file the URI of its file; null for a record that does not come straight from one
 * @param line the line in which it begins, from 1, or its number in a file without lines; null if {@code file} is,
 *     and if the whole file is set aside
 * @param text the row as the file has it, with {@code ?} for bytes that cannot be decoded, or else the record as text;
 *     null for a bad row of Avro, Parquet or ORC
 * @param column the first column whose value is bad; null if the row as a whole is
 * @param reason what is wrong, for people
 */
public record Reject(String file, Long line, String text, String column, String reason) {}
