package io.rondo.formats.avro;

import org.apache.avro.Schema;
import org.apache.avro.io.DatumWriter;

/** Encodes one value of a file's schema. */
interface ValueWriter extends DatumWriter<Object> {
    /** A writer is made for its schema, so it need not be told. */
    @Override
    default void setSchema(Schema schema) {}
}
