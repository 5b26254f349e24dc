package io.rondo.orc;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.orc.OrcFiles;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import java.io.IOException;
import java.util.Set;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.Path;
import org.apache.orc.OrcConf;
import org.apache.orc.OrcFile;
import org.apache.orc.Reader;
import org.apache.orc.TypeDescription;
import org.apache.orc.util.StreamWrapperFileSystem;

/** Opens the engine's files with the library, which reads no configuration and no file system of Hadoop's. */
public final class OrcLibrary implements OrcFiles {
    /** The footer's numbers for the library in C++, which pandas and PyArrow use, for Trino and for cuDF. */
    private static final Set<Integer> PROLEPTIC_WRITERS = Set.of(1, 4, 5);

    @Override
    public Shape.Struct shape(InputFile file) throws IOException {
        try (Reader reader = open(file)) {
            return (Shape.Struct) OrcShape.of(reader.getSchema());
        }
    }

    @Override
    public SliceBatches batches(InputFile file, FileSlice slice, RowType<?> type) throws IOException {
        return new OrcBatches(open(file), slice, type);
    }

    /** The reader holds nothing that has to be closed. */
    private static Reader open(InputFile file) throws IOException {
        var settings = new Configuration(false);
        var path = new Path("/input.orc");
        var only = new StreamWrapperFileSystem(
                new FSDataInputStream(new PositionedStream(file)), path, file.length(), settings);
        Reader reader;
        try {
            reader = OrcFile.createReader(
                    path,
                    OrcFile.readerOptions(settings)
                            .filesystem(only)
                            .maxLength(file.length())
                            .useUTCTimestamp(true)
                            .convertToProlepticGregorian(true));
        } catch (NoClassDefFoundError e) {
            if (String.valueOf(e.getMessage()).contains("brotli")) {
                throw new BadValue("it is compressed with Brotli. Write it with another compression", e);
            }
            throw e;
        }
        if (reader.getSchema().getCategory() != TypeDescription.Category.STRUCT) {
            throw new BadValue("its rows are no records, but of the type " + reader.getSchema());
        } else if (reader.getColumnEncryptionKeys().length > 0) { // the library would give masked values
            throw new BadValue("it has encrypted columns. Write it without encryption");
        }
        // The library takes a file that names no calendar for one of old Hive, with Julian days before 1582.
        OrcConf.PROLEPTIC_GREGORIAN_DEFAULT.setBoolean(
                settings,
                PROLEPTIC_WRITERS.contains(reader.getFileTail().getFooter().getWriter()));
        return reader;
    }
}
