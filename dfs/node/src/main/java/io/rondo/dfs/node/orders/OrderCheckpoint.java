package io.rondo.dfs.node.orders;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The progress of this node with delete orders, stored on disk: the highest epoch it has obeyed, the last order it has
 * executed, its cluster, and how many records the namespace's journal has had. Each data directory has its own copy, so
 * that one that had failed is known to be behind when it comes back. Thread-safe.
 */
public final class OrderCheckpoint {
    private static final Logger LOG = LoggerFactory.getLogger(OrderCheckpoint.class);
    private static final int WORDS = 4;
    /** Calls of {@link #learn} between two writes. It is called each second, which must cost the disks little. */
    private static final int CALLS_PER_WRITE = 10;

    private static final String CHECKSUM = " crc32c=";

    private final DiskOperations disk;
    private final Supplier<List<Path>> directories;
    private volatile long promisedEpoch;
    private volatile long deletedThrough;
    private volatile String cluster = "";
    private volatile long journaled;
    private long writtenJournaled;
    private int callsSinceWrite;

    /** The copy in one directory. */
    private record Copy(long promisedEpoch, long deletedThrough, String cluster, long journaled) {
        /**
         * A node that belongs to no cluster yet has nothing that a damaged number could spoil, and writes no checksum.
         */
        String text() {
            if (cluster.isEmpty()) {
                return promisedEpoch + " " + deletedThrough;
            }
            String text = promisedEpoch + " " + deletedThrough + " " + cluster + " " + journaled;
            return text + CHECKSUM + checksum(text);
        }

        /** Earlier versions wrote no checksum, and no number of records. */
        static Copy parse(String text) throws IOException {
            int end = text.indexOf(CHECKSUM);
            String content = end < 0 ? text : text.substring(0, end);
            if (end >= 0 && !text.substring(end + CHECKSUM.length()).equals(checksum(content))) {
                throw new IOException("its checksum is wrong");
            }
            String[] words = content.split(" ");
            return new Copy(
                    Long.parseLong(words[0]),
                    Long.parseLong(words[1]),
                    words.length < WORDS - 1 ? "" : words[2],
                    words.length < WORDS ? 0 : Long.parseLong(words[3]));
        }

        private static String checksum(String text) {
            CRC32C crc = new CRC32C();
            crc.update(text.getBytes(StandardCharsets.US_ASCII));
            return Long.toHexString(crc.getValue());
        }
    }

    /**
     * @param data the node's directories
     * @param writable returns the directories that can be written at the moment
     */
    public OrderCheckpoint(List<Path> data, DiskOperations disk, Supplier<List<Path>> writable) {
        this.disk = disk;
        this.directories = writable;
        List<Copy> copies = new ArrayList<>();
        for (Path directory : data) {
            copy(directory, data.size() > 1).ifPresent(copies::add);
        }
        promisedEpoch = copies.stream().mapToLong(Copy::promisedEpoch).max().orElse(0);
        deletedThrough = copies.stream().mapToLong(Copy::deletedThrough).min().orElse(0);
        journaled = copies.stream().mapToLong(Copy::journaled).max().orElse(0);
        writtenJournaled = journaled;
        cluster = copies.stream()
                .map(Copy::cluster)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
        if (!cluster.isEmpty() && copies.size() < data.size()) {
            try {
                write(new Copy(
                        promisedEpoch, deletedThrough, cluster, journaled)); // writes the copy to a new directory
            } catch (IOException e) {
                throw unusable(data.get(0), e);
            }
        }
    }

    private static RondoException unusable(Path file, Exception e) {
        return RondoException.retryable("volume-failed", "The file " + file + " cannot be used: " + e);
    }

    /**
     * Reads a directory's copy; empty for a new directory. If the copy is unreadable and there are other directories,
     * this one counts as having executed no order.
     */
    private Optional<Copy> copy(Path directory, boolean others) {
        Path file = directory.resolve("orders");
        if (!disk.exists(file)) {
            return Optional.empty();
        }
        try {
            Copy copy = Copy.parse(new String(disk.readAll(file), StandardCharsets.US_ASCII).strip());
            disk.forceDirectory(directory); // whoever wrote it may have been killed before it could
            return Optional.of(copy);
        } catch (IOException | RuntimeException e) {
            if (others) {
                LOG.warn("The file {} cannot be used: {}", file, e.toString());
                return Optional.of(new Copy(0, 0, "", 0));
            }
            throw RondoException.retryable(
                    "volume-failed",
                    "The file " + file + " is damaged (" + e.getMessage()
                            + "). Without it this node does not know which orders it has carried out. Delete the file, and the"
                            + " node compares all its chunks with the namespace.");
        }
    }

    /**
     * Returns whether a namespace leader of this epoch is to be obeyed. If so, earlier ones are refused from now on.
     */
    public synchronized boolean promise(long epoch) throws IOException {
        if (epoch < promisedEpoch) {
            return false;
        }
        if (epoch > promisedEpoch) {
            write(new Copy(epoch, deletedThrough, cluster, journaled));
        }
        return true;
    }

    synchronized void executed(long number) throws IOException {
        if (number > deletedThrough) {
            write(new Copy(promisedEpoch, number, cluster, journaled));
        }
    }

    /** Joins a cluster if the node belongs to {@code from}, which is empty for none. Returns whether it belongs to {@code to}. */
    public synchronized boolean join(String from, String to) throws IOException {
        if (cluster.equals(from) && !from.equals(to)) {
            write(new Copy(promisedEpoch, deletedThrough, to, journaled));
        }
        return cluster.equals(to);
    }

    /**
     * Notes how many records a namespace leader's journal has had. The number counts at once. It is written with the
     * next other change, or by one of the next calls.
     */
    public synchronized void learn(long records) throws IOException {
        journaled = Math.max(journaled, records);
        if (journaled > writtenJournaled && ++callsSinceWrite >= CALLS_PER_WRITE) {
            write(new Copy(promisedEpoch, deletedThrough, cluster, journaled));
        }
    }

    /** Writes all writable directories. Throws if none can be written; nothing has changed then. */
    private void write(Copy copy) throws IOException {
        byte[] words = copy.text().getBytes(StandardCharsets.US_ASCII);
        IOException failure = null;
        int written = 0;
        for (Path directory : directories.get()) {
            try {
                disk.replace(directory.resolve("orders"), words);
                written++;
            } catch (ClosedChannelException e) {
                throw e; // the thread was interrupted, as the node is closing
            } catch (IOException e) {
                failure = e;
                LOG.warn("The progress of delete orders cannot be written to {}: {}", directory, e.toString());
            }
        }
        if (written == 0) {
            throw failure == null ? new IOException("there is no directory to write to") : failure;
        }
        promisedEpoch = copy.promisedEpoch();
        deletedThrough = copy.deletedThrough();
        cluster = copy.cluster();
        writtenJournaled = copy.journaled();
        callsSinceWrite = 0;
    }

    /** The latest epoch of a namespace leader that this node knows. */
    public long promisedEpoch() {
        return promisedEpoch;
    }

    public long deletedThrough() {
        return deletedThrough;
    }

    /** How many records the namespace's journal has had, as far as this node knows. */
    public long journaled() {
        return journaled;
    }

    /** Empty while the node belongs to no cluster. */
    public String cluster() {
        return cluster;
    }

    /** When this was last written, in ms since 1970. That is within seconds of the last change that the node heard of. */
    public long writtenAt() {
        return directories.get().stream()
                .mapToLong(directory -> directory.resolve("orders").toFile().lastModified())
                .max()
                .orElse(0);
    }
}
