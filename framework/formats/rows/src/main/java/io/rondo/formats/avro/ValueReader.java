package io.rondo.formats.avro;

import java.io.IOException;
import org.apache.avro.io.Decoder;

/** Decodes one value of a file's schema. */
interface ValueReader {
    Object read(Decoder in) throws IOException;
}
