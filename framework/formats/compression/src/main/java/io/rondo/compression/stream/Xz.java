package io.rondo.compression.stream;

import java.io.IOException;
import java.io.InputStream;
import org.tukaani.xz.XZInputStream;

/** The xz format. */
public final class Xz extends StreamFormat {
    public Xz() {
        super("xz");
    }

    @Override
    InputStream open(InputStream file) throws IOException {
        return new XZInputStream(file); // it reads concatenated streams too
    }
}
