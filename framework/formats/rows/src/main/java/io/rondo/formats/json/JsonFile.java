package io.rondo.formats.json;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.nio.charset.Charset;
import java.util.Optional;

/**
 * A slice of a JSON file.
 *
 * @param charset the one that the job names
 */
public record JsonFile(InputFile file, FileSlice slice, Optional<Charset> charset) {
    JsonFile whole() {
        return new JsonFile(
                file,
                new FileSlice(
                        slice.uri(),
                        slice.identity(),
                        0,
                        slice.fileLength(),
                        slice.fileLength(),
                        slice.hosts(),
                        slice.compression()),
                charset);
    }
}
