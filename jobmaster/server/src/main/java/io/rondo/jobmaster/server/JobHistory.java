package io.rondo.jobmaster.server;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.FileStore.AttributeChanges;
import io.rondo.dfs.client.FileStore.ListedEntry;
import io.rondo.dfs.client.FileStore.StoreInput;
import io.rondo.dfs.client.FileStore.StoreOutput;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.server.core.FinishedJob;
import io.rondo.jobmaster.server.core.JobAttempts;
import io.rondo.jobmaster.server.core.JobIds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finished jobs, each in a file of the store that its owner may read: {@code /.rondo/history/DIRECTORY/NUMBER-JOB}.
 * Jobs are numbered in the order of their submission, with a thousand in a directory. A file begins with the feature
 * level with which it was written, see {@link FeatureLevels#mark}, and then has pages, each with its length before it.
 * Files of versions without feature levels begin with the first page. Blocks.
 *
 * <p>A job comes here a minute after its end, so that the master's heap and snapshots follow only running work. Its
 * task logs pass through the master into two more files, because workers have no rights in the store and a file for
 * each attempt would flood the namespace.
 */
final class JobHistory {
    private static final Logger LOG = LoggerFactory.getLogger(JobHistory.class);
    private static final String DIRECTORY = StorePath.ENGINE_DIRECTORY + "/history";
    static final int JOBS_IN_A_DIRECTORY = 1_000;
    /**
     * The prefix of a file that is being written. If its writer dies, the file is removed when it is as old as others.
     */
    private static final String UNFINISHED = "unfinished-";

    private static final int FILE_MODE = 0600;
    /** A page has about a megabyte, or one large part. */
    private static final int MAX_PAGE = 64 << 20;

    private static final int READ_BYTES = 8 << 10;

    private final FileStore store;
    private final IntSupplier level;
    private final OptionalInt maxJobs;

    /** The files of this process's jobs, the oldest first; empty without {@link #maxJobs}. */
    private final Set<String> written = new LinkedHashSet<>();

    /** @param level the cluster's feature level */
    JobHistory(FileStore store, IntSupplier level, OptionalInt maxJobs) {
        this.maxJobs = maxJobs;
        this.store = store;
        this.level = level;
    }

    private static String directory(long number) {
        return DIRECTORY + "/" + String.format(Locale.ROOT, "%012d", number / JOBS_IN_A_DIRECTORY);
    }

    private static String path(String job, long number) {
        return directory(number) + "/" + String.format(Locale.ROOT, "%015d-", number) + job;
    }

    /** The number at the beginning of an entry's name; -1 if there is none. */
    private static long number(PathStatus entry) {
        String name = entry.path().substring(entry.path().lastIndexOf('/') + 1);
        int end = name.indexOf('-');
        String digits = end < 0 ? name : name.substring(0, end);
        return digits.matches("\\d{1,15}") ? Long.parseLong(digits) : -1; // not written by this class
    }

    /**
     * Writes a job to its file. It can be repeated. The file appears as a whole, so a late master that stops in the
     * middle does not damage an existing file.
     */
    void write(FinishedJob job) {
        long number = JobIds.number(job.id()).orElseThrow();
        String partial = directory(number) + "/" + UNFINISHED + UUID.randomUUID();
        try {
            writePages(job, partial);
            give(partial, job.user());
            store.replace(partial, path(job.id(), number));
        } catch (RuntimeException e) {
            remove(partial); // each retry writes another file
            throw e;
        }
        oldestBesides(path(job.id(), number)).ifPresent(this::remove);
    }

    /** Notes a new file, and returns the one that has to make room for it. */
    private synchronized Optional<String> oldestBesides(String file) {
        if (maxJobs.isEmpty() || !written.add(file) || written.size() <= maxJobs.getAsInt()) {
            return Optional.empty();
        }
        String oldest = written.iterator().next();
        written.remove(oldest);
        return Optional.of(oldest);
    }

    private void writePages(FinishedJob job, String path) {
        try (StoreOutput out = store.create(path, false, FILE_MODE)) {
            writeInt(out, FeatureLevels.mark(level.getAsInt()));
            job.writeTo(page -> write(out, page));
        } catch (IOException | UncheckedIOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, ErrorCode.STORE_UNREACHABLE, path + " cannot be written: " + e, e);
        }
    }

    private void remove(String file) {
        try {
            store.delete(file, false);
        } catch (RuntimeException e) {
            LOG.info("{} cannot be deleted now and stays until it is old: {}", file, e.toString());
        }
    }

    private void give(String path, String user) {
        try {
            store.setAttributes(path, new AttributeChanges(-1, user, user, -1, -1));
        } catch (RondoException e) {
            if (e.kind() != ErrorKind.USER) {
                throw e;
            }
            LOG.warn("Only the superuser can read {}, since its user's name is not valid for an owner", path);
        }
    }

    private static void write(StoreOutput out, byte[] page) {
        try {
            writeInt(out, page.length);
            out.write(page, 0, page.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeInt(StoreOutput out, int value) throws IOException {
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(value).array(), 0, Integer.BYTES);
    }

    /** Empty if there is no such job, or it is no longer in the history. */
    Optional<JobStatus> status(String job) {
        return read(job).map(pages -> {
            try (pages) {
                return FinishedJob.status(pages.next());
            }
        });
    }

    /** Like {@link #status}, with all details of the job. */
    Optional<JobDetails> details(String job) {
        return read(job).map(pages -> {
            try (pages) {
                return FinishedJob.details(pages);
            }
        });
    }

    /** Like {@link #status}, with the answer to a question about all attempts. */
    <T> Optional<T> attempts(String job, Function<JobAttempts, T> question) {
        return read(job).map(pages -> {
            try (pages) {
                return question.apply(JobAttempts.read(pages));
            }
        });
    }

    private Optional<Pages> read(String job) {
        Optional<Long> number = JobIds.number(job);
        if (number.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Pages(store.open(path(job, number.get()))));
        } catch (RondoException e) {
            if (e.is(ErrorCode.NO_SUCH_PATH)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The numbers of the directories, the newest first. */
    List<Long> directories() {
        return newestFirst(children(DIRECTORY)).stream().map(JobHistory::number).toList();
    }

    /** The highest number of a job in the history; 0 if it is empty. */
    long lastNumber() {
        for (PathStatus directory : newestFirst(children(DIRECTORY))) {
            List<PathStatus> jobs = newestFirst(children(directory.path()));
            if (!jobs.isEmpty()) {
                return number(jobs.get(0));
            }
        }
        return 0;
    }

    private static List<PathStatus> newestFirst(List<PathStatus> entries) {
        return entries.stream()
                .filter(entry -> number(entry) >= 0)
                .sorted(Comparator.comparingLong(JobHistory::number).reversed())
                .toList();
    }

    /** The files in a directory by the numbers of their jobs. */
    NavigableMap<Long, ListedEntry> files(long directory) {
        NavigableMap<Long, ListedEntry> files = new TreeMap<>();
        try {
            store.listWithChunks(directory(directory * JOBS_IN_A_DIRECTORY))
                    .forEach(file -> files.put(number(file.status()), file));
        } catch (RondoException e) {
            if (!e.is(ErrorCode.NO_SUCH_PATH)) {
                throw e;
            }
        }
        return files.tailMap(0L, true);
    }

    /** Empty if the file is removed or damaged, which must not hide the others. */
    Optional<JobStatus> listed(ListedEntry file) {
        try (Pages pages = new Pages(store.open(file.chunks()))) {
            return Optional.of(FinishedJob.status(pages.next()).withoutStages());
        } catch (RuntimeException e) {
            if (e instanceof RondoException failure && failure.kind() == ErrorKind.RETRYABLE) {
                throw e;
            }
            LOG.warn("{} cannot be read: {}", file.status().path(), e.toString());
            return Optional.empty();
        }
    }

    private List<PathStatus> children(String directory) {
        try {
            return store.list(directory);
        } catch (RondoException e) {
            if (e.is(ErrorCode.NO_SUCH_PATH)) {
                return List.of();
            }
            throw e;
        }
    }

    /** Removes jobs that were written before this time, in milliseconds since 1970. */
    void removeThoseBefore(long time) {
        List<PathStatus> directories = newestFirst(children(DIRECTORY));
        for (PathStatus directory : directories) {
            int left = 0;
            for (PathStatus file : children(directory.path())) {
                if (file.modified() < time) {
                    store.delete(file.path(), false);
                } else {
                    left++;
                }
            }
            if (left == 0 && !directory.equals(directories.get(0))) {
                removeEmpty(directory.path());
            }
        }
    }

    private void removeEmpty(String directory) {
        try {
            store.delete(directory, false);
        } catch (RondoException e) {
            if (!e.is(ErrorCode.DIRECTORY_NOT_EMPTY)) { // a job was written just now
                throw e;
            }
        }
    }

    /** Reads the pages of a file. */
    private static final class Pages implements Iterator<byte[]>, AutoCloseable {
        private final StoreInput in;
        private byte[] read = new byte[READ_BYTES];
        /** The position in the file at which {@code read} begins, and the number of its valid bytes. */
        private long from;

        private int bytes;
        private long at;

        Pages(StoreInput in) {
            this.in = in;
        }

        @Override
        public boolean hasNext() {
            return at < in.length();
        }

        @Override
        public byte[] next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            boolean first = at == 0;
            int length = takeInt();
            if (first && FeatureLevels.isMark(length)) {
                FeatureLevels.SUPPORTED.requireMarked("This finished job", length);
                length = takeInt();
            }
            if (length < 0 || length > MAX_PAGE || length > in.length() - at) {
                throw RondoException.user("history-damaged", "A page cannot have " + length + " bytes.");
            }
            return take(length);
        }

        private int takeInt() {
            return ByteBuffer.wrap(take(Integer.BYTES)).getInt();
        }

        private byte[] take(int length) {
            byte[] taken = new byte[length];
            try {
                for (int done = 0; done < length; ) {
                    if (at >= from + bytes) {
                        if (length - done > read.length) { // each read is a request to a storage node
                            read = new byte[length - done];
                        }
                        from = at;
                        bytes = in.read(at, read, 0, read.length);
                        if (bytes <= 0) {
                            throw new IOException("the file ends after " + at + " bytes");
                        }
                    }
                    int part = (int) Math.min(length - done, from + bytes - at);
                    System.arraycopy(read, (int) (at - from), taken, done, part);
                    done += part;
                    at += part;
                }
            } catch (IOException e) {
                throw new RondoException(
                        ErrorKind.RETRYABLE, ErrorCode.STORE_UNREACHABLE, "A finished job cannot be read: " + e, e);
            }
            return taken;
        }

        @Override
        public void close() {
            in.close();
        }
    }
}
