package io.rondo.api;

/**
 * The two datasets of a step that sets bad records aside: {@link Plan#readWithRejects} or
 * {@link Dataset#mapWithRejects}. Each record is in exactly one of them.
 *
 * @param accepted the good records; a program need not use them
 * @param rejects the others, in one task and in the order of their files and lines. They must lead to an output, which
 *     is committed with the job's other outputs.
 */
public record WithRejects<K, V>(Dataset<K, V> accepted, Dataset<Void, Reject> rejects) {}
