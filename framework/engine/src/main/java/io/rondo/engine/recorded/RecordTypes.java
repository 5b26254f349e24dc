package io.rondo.engine.recorded;

import io.rondo.engine.data.codec.DataType;

/**
 * The types of a dataset's records, with their type arguments.
 *
 * @param positions whether the keys say only where a record stood in its source
 */
public record RecordTypes(DataType keys, DataType values, boolean positions) {}
