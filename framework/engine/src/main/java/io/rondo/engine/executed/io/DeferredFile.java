package io.rondo.engine.executed.io;

import io.rondo.api.io.OutputFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** A file that is created only if a record is written to it. It holds a format's header until then. */
final class DeferredFile implements OutputFile {
    interface Creation {
        OutputFile create() throws IOException;
    }

    private final Creation creation;
    private final ByteArrayOutputStream header = new ByteArrayOutputStream();

    /** Null until it is created. */
    private OutputFile file;

    DeferredFile(Creation creation) {
        this.creation = creation;
    }

    /** Creates the file, unless that was done. */
    void create() throws IOException {
        if (file == null) {
            file = creation.create();
            if (header.size() > 0) {
                file.write(header.toByteArray(), 0, header.size());
            }
        }
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        if (file == null) {
            header.write(source, offset, length);
        } else {
            file.write(source, offset, length);
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
