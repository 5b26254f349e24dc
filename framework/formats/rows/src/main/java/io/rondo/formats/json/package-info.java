/**
 * Reads and writes JSON, with Jackson's streaming API.
 *
 * <h2>Usual JSON lines do not go through Jackson</h2>
 *
 * <p>Jackson examines each byte and looks up each name, even in JSON members that the job's record does not have.
 * {@code LineTokens} checks and skips such members eight bytes at a time. When it meets anything unusual, it hands the
 * line to Jackson, so Jackson alone decides what is an error.
 */
package io.rondo.formats.json;
