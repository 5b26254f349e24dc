package io.rondo.jobmaster.server.logs;

import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.FileStore.StoreInput;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPage;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import io.rondo.jobmaster.server.core.JobIds;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The logs of one job: the file {@code text} has the pieces of all attempts in the order of their arrival, and the file
 * {@code index} an {@link IndexEntry} for each. Text without an entry does not count. Blocks.
 */
record JobLogFiles(FileStore store, String job, String directory) {
    /** Users can neither add nor change anything below the history. */
    static final String ROOT = StorePath.ENGINE_DIRECTORY + "/history/logs";

    private static final int JOBS_IN_A_DIRECTORY = 1_000;
    private static final int ENTRIES_AT_ONCE = 20_000;

    /** The name has the time of the submission, since ids may be given again after ZooKeeper's data was lost. */
    static JobLogFiles of(FileStore store, JobStatus job) {
        long group = JobIds.number(job.job()).orElseThrow() / JOBS_IN_A_DIRECTORY;
        return new JobLogFiles(store, job.job(), ROOT + "/" + group + "/" + job.job() + "." + job.submitted());
    }

    static String jobOf(String directory) {
        return StorePath.of(directory).name().split("\\.", -1)[0];
    }

    String text() {
        return directory + "/text";
    }

    String index() {
        return directory + "/index";
    }

    long length(String file) {
        return store.status(file).map(PathStatus::length).orElse(0L);
    }

    /** Reads a limited number of the entries from {@code from} to before {@code to}. */
    List<IndexEntry> entries(long from, long to) throws IOException {
        int count = (int) Math.min(ENTRIES_AT_ONCE, to - from);
        try (StoreInput in = store.open(index())) {
            ByteBuffer bytes = ByteBuffer.wrap(read(in, from * IndexEntry.BYTES, count * IndexEntry.BYTES));
            return Stream.generate(() -> IndexEntry.decode(job, bytes))
                    .limit(count)
                    .toList();
        }
    }

    LogPage page(Predicate<AttemptId> wanted, long from, boolean jobOver) throws IOException {
        long stored = length(index()) / IndexEntry.BYTES;
        if (from >= stored) {
            return new LogPage(List.of(), from, false, jobOver);
        }
        List<IndexEntry> chosen = new ArrayList<>();
        long next = from;
        for (IndexEntry entry : entries(from, stored)) {
            if (wanted.test(entry.attempt())) {
                if (!chosen.isEmpty() && entry.position() - chosen.get(0).position() >= LogProtocol.PIECE_BYTES) {
                    break;
                }
                chosen.add(entry);
            }
            next++;
        }
        return new LogPage(chosen.isEmpty() ? List.of() : pieces(chosen), next, next < stored, jobOver);
    }

    /** One read covers all pieces, since there may be thousands of small ones. */
    private List<LogPiece> pieces(List<IndexEntry> entries) throws IOException {
        long start = entries.get(0).position();
        IndexEntry last = entries.get(entries.size() - 1);
        try (StoreInput in = store.open(text())) {
            byte[] all = read(in, start, (int) (last.position() - start) + last.length());
            List<LogPiece> pieces = new ArrayList<>();
            for (IndexEntry entry : entries) {
                int at = (int) (entry.position() - start);
                pieces.add(
                        new LogPiece(entry.attempt(), Arrays.copyOfRange(all, at, at + entry.length()), entry.end()));
            }
            return pieces;
        }
    }

    private static byte[] read(StoreInput in, long position, int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            int read = in.read(position + done, bytes, done, length - done);
            if (read < 0) {
                throw new EOFException("a file ends after " + (position + done) + " bytes");
            }
            done += read;
        }
        return bytes;
    }
}
