package io.rondo.engine.executed.merge;

/** A record of a shuffle, with arrays of its own. */
record EncodedRecord(byte[] key, byte[] value) {}
