package io.rondo.plan.local;

/** A record of a shuffle, with arrays of its own. */
public record EncodedRecord(byte[] key, byte[] value) {}
