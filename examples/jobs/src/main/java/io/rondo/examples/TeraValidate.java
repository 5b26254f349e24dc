package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Records;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.codec.ByteView;
import java.util.Arrays;

/**
 * Checks that rows are in order, within files and from file to file by name, and computes a checksum to compare with
 * that of the unsorted rows. Writes {@code rows}, {@code checksum}, and a {@code misordered} line for each violation of
 * the order.
 */
public final class TeraValidate implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Records.binary(args.get(0), TeraGen.KEY, TeraGen.ROW))
                .map(FileRanges.class)
                .perTask()
                .reducers(1)
                .reduce(RangeBorders.class)
                .write(Text.table(args.get(1)));
    }

    /**
     * A contiguous range of a file, read by one task: its first and last key, its checksum and the violations of the
     * order within it.
     */
    record FileRange(byte[] first, byte[] last, long rows, long checksum, long misordered) {}

    /** The start of a range. */
    record Place(String file, long offset) {}

    /** Summarises each contiguous range as a {@link FileRange}. */
    static final class FileRanges implements Mapper<ByteView, ByteView, Place, FileRange> {
        private TaskContext context;
        private Place place;
        private byte[] first;
        private byte[] last;
        private long rows;
        private long checksum;
        private long misordered;

        @Override
        public void setup(TaskContext taskContext) {
            this.context = taskContext;
        }

        @Override
        public void map(ByteView key, ByteView rest, Emitter<Place, FileRange> out) {
            if (place == null || !place.file().equals(context.input())) {
                flush(out);
                place = new Place(context.input(), context.inputOffset());
                first = key.copy();
                last = first;
            } else {
                if (compare(last, key) > 0) {
                    misordered++;
                }
                last = key.length == last.length && last != first ? refill(last, key) : key.copy();
            }
            rows++;
            checksum += hash(key) * 31 + hash(rest);
        }

        private static byte[] refill(byte[] target, ByteView key) {
            System.arraycopy(key.bytes, key.offset, target, 0, key.length);
            return target;
        }

        private static int compare(byte[] a, ByteView b) {
            return Arrays.compareUnsigned(a, 0, a.length, b.bytes, b.offset, b.offset + b.length);
        }

        private static long hash(ByteView bytes) {
            long hash = 1;
            for (int i = 0; i < bytes.length; i++) {
                hash = hash * 1_099_511_628_211L + bytes.bytes[bytes.offset + i];
            }
            return hash;
        }

        @Override
        public void cleanup(Emitter<Place, FileRange> out) {
            flush(out);
        }

        private void flush(Emitter<Place, FileRange> out) {
            if (place != null) {
                out.emit(place, new FileRange(first, last, rows, checksum, misordered));
            }
            rows = 0;
            checksum = 0;
            misordered = 0;
        }
    }

    /** Checks the order between ranges, which arrive by file and offset. */
    static final class RangeBorders implements Reducer<Place, FileRange, String, String> {
        private byte[] last;
        private long rows;
        private long checksum;

        @Override
        public void reduce(Place place, Iterable<FileRange> runs, Emitter<String, String> out) {
            for (FileRange run : runs) {
                if (run.misordered() > 0) {
                    out.emit(
                            "misordered", run.misordered() + " rows after " + place.file() + " byte " + place.offset());
                }
                if (last != null && Arrays.compareUnsigned(last, run.first()) > 0) {
                    out.emit("misordered", "at the beginning of " + place.file() + " byte " + place.offset());
                }
                last = run.last();
                rows += run.rows();
                checksum += run.checksum();
            }
        }

        @Override
        public void cleanup(Emitter<String, String> out) {
            out.emit("rows", Long.toString(rows));
            out.emit("checksum", Long.toHexString(checksum));
        }
    }
}
