package io.rondo.engine.executed.local;

/** A record of a shuffle, with arrays of its own. */
public record EncodedRecord(byte[] key, byte[] value) {}
