package io.rondo.jobmaster.client.protocol;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A part of the log in which the master notes where the map outputs of a stage are. A process reads each page once for all
 * its tasks. A later entry for a map replaces an earlier one.
 *
 * @param id differs for each log. A new leader begins a new one, and sends it from its first page
 * @param pages those that the caller lacks, as many as fit into a message
 */
public record LocationLog(long id, List<Page> pages) {
    /** The number that an entry has in place of a holder's if the output is lost. */
    public static final int NO_HOLDER = 0;

    /** How far a caller has read. */
    public record Cursor(long log, int pages) {
        public static final Cursor START = new Cursor(0, 0);
    }

    /** A worker with map outputs. Holders are numbered from 1, in the order in which the log names them. */
    public record Holder(String worker, String host, String bulk) {}

    /** Takes entries in the order of their maps. */
    public interface Entries {
        void add(int map, int attempt, int holder);
    }

    /**
     * @param holders those that no earlier page has named
     * @param entries three varints each: the distance from the previous entry's map, the attempt and the holder
     */
    public record Page(List<Holder> holders, byte[] entries) {
        @Override
        public String toString() {
            return holders + " " + Arrays.toString(entries);
        }

        public void read(Entries target) {
            ByteInput in = new ByteInput().reset(entries, 0, entries.length);
            int map = 0;
            while (in.remaining() > 0) {
                map += in.readLength();
                int attempt = in.readLength();
                target.add(map, attempt, in.readLength());
            }
        }
    }

    /** Makes one page. */
    public static final class PageWriter implements Entries {
        private final List<Holder> holders = new ArrayList<>();
        private final ByteOutput out = new ByteOutput(64);
        private int previous;

        public void name(Holder holder) {
            holders.add(holder);
        }

        @Override
        public void add(int map, int attempt, int holder) {
            out.writeLength(map - previous);
            out.writeLength(attempt);
            out.writeLength(holder);
            previous = map;
        }

        public Page page() {
            return new Page(List.copyOf(holders), Arrays.copyOf(out.bytes, out.position));
        }
    }
}
