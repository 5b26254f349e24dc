package io.rondo.engine.executed.shuffle;

/** A record of a shuffle, with arrays of its own. */
record EncodedRecord(byte[] key, byte[] value) {}
