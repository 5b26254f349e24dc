package library;

import io.rondo.api.*;
import io.rondo.api.codec.*;
import io.rondo.api.compress.*;
import io.rondo.api.format.*;
import io.rondo.api.io.*;
import io.rondo.api.io.Readable;
import java.io.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.zip.GZIPOutputStream;

/** A library of formats for release d0439ca, which compiles against today's API too. */
public final class Formats {
    private Formats() {}

    public static Input<Long, String> fields(String path) {
        return new Input<>(List.of(path), new Fields(), Long.class, String.class, Optional.empty());
    }

    public static Input<Long, String> linesWithoutFirstByte(String path) {
        return new Input<>(List.of(path), new Shifted(), Long.class, String.class, Optional.empty());
    }

    public static Output<String, Long> hex(String path) {
        return new Output<>(path, new Hex());
    }

    public static Output<String, Long> gzippedTable(String path) {
        return new Output<>(path, new GzippedTable());
    }

    public static Shuffled<String, Long> counted(Mapped<String, Long> some, Mapped<String, Long> others) {
        return some.and(others).fold(Long::sum);
    }

    /** The text between semicolons, in a file that may be compressed. */
    static final class Fields implements InputFormat<Long, String> {
        @Override
        public boolean splittable() {
            return false;
        }

        @Override
        public boolean decompresses() {
            return true;
        }

        @Override
        public String name() {
            return "fields";
        }

        @Override
        public RecordReader<Long, String> open(Readable file, FileSlice slice) throws IOException {
            Readable bytes = Compressions.open(file, slice);
            ByteOutput all = new ByteOutput(4);
            do {
                all.ensure(64);
                int read = bytes.read(all.position, all.bytes, all.position, all.limit - all.position);
                if (read < 0) {
                    break;
                }
                all.position += read;
            } while (true);
            String[] fields = Utf8.decode(all.bytes, 0, all.position).split(";");
            return new RecordReader<>() {
                private int at = -1;

                public boolean next() {
                    return ++at < fields.length;
                }

                public Long key() {
                    return (long) at;
                }

                public String value() {
                    return fields[at];
                }

                public long offset() {
                    return bytes instanceof DecompressedSlice compressed ? compressed.compressedPosition() : at;
                }

                public void close() throws IOException {
                    bytes.close();
                }
            };
        }
    }

    /** Gives a file of its own to a built-in format. */
    static final class Shifted implements InputFormat<Long, String> {
        @Override
        public boolean splittable() {
            return false;
        }

        @Override
        public String name() {
            return "shifted";
        }

        @Override
        public RecordReader<Long, String> open(Readable file, FileSlice slice) throws IOException {
            Readable rest = new Readable() {
                public long length() {
                    return file.length() - 1;
                }

                public int read(long position, byte[] target, int offset, int length) throws IOException {
                    return file.read(position + 1, target, offset, length);
                }

                public void close() throws IOException {
                    file.close();
                }
            };
            return new TextLines().open(rest, new FileSlice(slice.uri(), "", 0, rest.length(), rest.length(), List.of()));
        }
    }

    static final class Hex implements OutputFormat<String, Long> {
        @Override
        public String name() {
            return "hex";
        }

        @Override
        public RecordWriter<String, Long> open(Writable file) {
            return new RecordWriter<>() {
                public void write(String key, Long value) throws IOException {
                    byte[] line = (key + "=" + Long.toHexString(value) + "\n").getBytes(StandardCharsets.UTF_8);
                    file.write(line, 0, line.length);
                }

                public void close() throws IOException {
                    file.close();
                }
            };
        }
    }

    static final class GzippedTable implements OutputFormat<String, Long> {
        @Override
        public String name() {
            return "gzipped-table";
        }

        @Override
        public String suffix() {
            return ".gz";
        }

        @Override
        public RecordWriter<String, Long> open(Writable file) throws IOException {
            return new TextTable<String, Long>().open(new CompressedWritable(file, GZIPOutputStream::new));
        }
    }
}
