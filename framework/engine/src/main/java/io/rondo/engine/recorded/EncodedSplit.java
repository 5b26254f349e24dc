package io.rondo.engine.recorded;

import java.util.List;

/**
 * A source's split as it travels. The master reads its length and hosts without the user's class.
 *
 * @param type the name of its class
 */
@SuppressWarnings("ArrayRecordComponent")
public record EncodedSplit(String type, byte[] bytes, long length, List<String> hosts) {}
