package io.rondo.dfs.hadoop;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.dfs.client.Batches;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.ChunkRef;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathIOException;
import org.apache.hadoop.fs.PathIsNotDirectoryException;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.fs.shell.PathData;
import org.apache.hadoop.util.ShutdownHookManager;

/**
 * Copies files and directories on several threads. The store lists directories, makes them and takes small files in {@link
 * Batches}. Whatever does not succeed that way is copied alone by Hadoop's code, which so decides each result and words each
 * failure. For one run. What its threads share is final or in concurrent collections.
 */
final class TreeCopy {

    /** A batch ends with the file that brings it to this size. */
    private static final int BATCH_BYTES = 4 << 20;

    /** Beyond this, a thread does the work that it finds itself. That bounds the listed entries in memory. */
    private static final int MAX_WAITING_TASKS = 64;

    /** How long an exit waits for a store that does not answer. */
    private static final int SECONDS_FOR_LAST_BATCHES = 10;

    private final CopyCommand command;
    private final Options options;
    private final FileSystem from;
    private final FileSystem to;
    private final long blockSize;
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final ThreadPoolExecutor pool;
    private final AtomicInteger unfinishedTasks = new AtomicInteger();
    private final CountDownLatch finished = new CountDownLatch(1);

    /** In KiB, for the files that are copied alone. A writer may keep a block of its file in memory. */
    private final int memoryLimit =
            (int) Math.min(Integer.MAX_VALUE, (Runtime.getRuntime().maxMemory() >> 10) / 3);

    private final Semaphore memory = new Semaphore(memoryLimit, true);
    private final Map<TreeEntry, IOException> failures = new ConcurrentSkipListMap<>(TreeEntry.ORDER);

    /** Directories get their attributes last, children first: a new entry changes a time, and a mode may forbid one. */
    private final Queue<TreeEntry> awaitingAttributes = new ConcurrentLinkedQueue<>();

    /** Each batch holds the shared lock while it has unfinished files in the store. */
    private final ReadWriteLock batchesUnderWay = new ReentrantReadWriteLock();

    /** Why no more work is begun; null while the copy goes on. */
    private final AtomicReference<Throwable> end = new AtomicReference<>();

    /** As the command's options {@code -t}, {@code -f}, {@code -d} and {@code -p}. */
    record Options(int threads, boolean overwrite, boolean direct, boolean preserve) {}

    private interface Work {
        void run() throws IOException;
    }

    TreeCopy(CopyCommand command, Options options, FileSystem from, FileSystem to) {
        this.command = command;
        this.options = options;
        this.from = from;
        this.to = to;
        this.blockSize = to.getDefaultBlockSize(new Path("/"));
        DaemonThreads names = new DaemonThreads("copy");
        this.pool = new ThreadPoolExecutor(
                options.threads(),
                options.threads(),
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING_TASKS),
                work -> {
                    Thread thread = names.newThread(() -> {
                        ManagedFileSystem.NAMES_CAUSES.set(true);
                        work.run();
                    });
                    threads.add(thread);
                    return thread;
                },
                (task, full) -> task.run());
    }

    /**
     * Whether the copies of a directory's entries could touch each other: as the unfinished copy or the checksums of a
     * sibling, or as the same name on a disk that ignores case.
     */
    static boolean mayClash(List<String> names) {
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (name.endsWith(LocalFiles.COPYING)
                    || (name.startsWith(".") && name.endsWith(".crc"))
                    || !seen.add(name.toLowerCase(Locale.ROOT))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the failures in the order of the entries, when all threads have ended. */
    List<IOException> run(List<PathData> arguments) {
        Runnable atExit = this::finishBatches;
        ShutdownHookManager hooks = ShutdownHookManager.get();
        hooks.addShutdownHook(atExit, FileSystem.SHUTDOWN_HOOK_PRIORITY + 1);
        submit(() -> begin(arguments));
        awaitEnd();
        try {
            hooks.removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // The hook has ended the copy.
        }
        List<TreeEntry> directories = new ArrayList<>(awaitingAttributes);
        directories.sort(TreeEntry.ORDER.reversed());
        directories.forEach(entry -> attempt(entry, () -> command.copyAttributes(entry.from(), entry.to())));
        if (end.get() instanceof RuntimeException e) {
            throw e;
        } else if (end.get() instanceof Error e) {
            throw e;
        }
        List<IOException> all = new ArrayList<>(failures.values());
        if (end.get() instanceof IOException e) {
            all.add(e);
        }
        return all;
    }

    /** After Ctrl-C no batch begins, and those under way get their names. Hadoop removes the unfinished files that it copies itself. */
    private void finishBatches() {
        end.compareAndSet(null, new InterruptedIOException("Interrupted"));
        try {
            if (batchesUnderWay.writeLock().tryLock(SECONDS_FOR_LAST_BATCHES, TimeUnit.SECONDS)) {
                batchesUnderWay.writeLock().unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** An interrupt ends the copy, and is kept. */
    private void awaitEnd() {
        boolean interrupted = false;
        while (!pool.isShutdown() || !threads.isEmpty()) {
            try {
                finished.await();
                pool.shutdown();
                while (!threads.isEmpty()) {
                    threads.element().join();
                    threads.remove();
                }
            } catch (InterruptedException e) {
                interrupted = true;
                end.compareAndSet(null, new InterruptedIOException("Interrupted"));
                threads.forEach(Thread::interrupt);
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** What a task throws ends the copy. */
    private void submit(Work task) {
        unfinishedTasks.incrementAndGet();
        try {
            pool.execute(() -> {
                try {
                    if (end.get() == null) {
                        task.run();
                    }
                } catch (RondoException e) {
                    end.compareAndSet(null, new IOException(e.getMessage(), e));
                } catch (IOException | RuntimeException | Error e) {
                    end.compareAndSet(null, e);
                } finally {
                    taskEnded();
                }
            });
        } catch (OutOfMemoryError noThread) {
            end.compareAndSet(null, noThread);
            taskEnded();
        }
    }

    private void taskEnded() {
        if (unfinishedTasks.decrementAndGet() == 0) {
            finished.countDown();
        }
    }

    /** Returns whether the work has succeeded. A store that is gone ends the copy, or each entry would wait for it in turn. */
    private boolean attempt(TreeEntry entry, Work work) {
        if (end.get() != null) {
            return false;
        }
        try {
            work.run();
            return true;
        } catch (IOException e) {
            if (StoreShell.exitCode(e) == StoreShell.NO_CLUSTER) {
                end.compareAndSet(null, e);
            } else {
                failures.put(entry, e);
            }
            return false;
        }
    }

    private void begin(List<PathData> arguments) throws IOException {
        Tasks tasks = new Tasks();
        for (int first = 0; first < arguments.size(); first += Batches.MAX) {
            List<PathData> some = arguments.subList(first, Math.min(arguments.size(), first + Batches.MAX));
            Iterator<Optional<List<FileStore.ListedEntry>>> listings =
                    listFilesInStore(some).iterator();
            for (int i = 0; i < some.size(); i++) {
                PathData argument = some.get(i);
                FileStore.ListedEntry inStore = argument.stat.isFile() && listings.hasNext()
                        ? listings.next()
                                .flatMap(listing -> listing.stream().findFirst())
                                .filter(file -> file.status()
                                        .path()
                                        .equals(argument.path.toUri().getPath()))
                                .orElse(null)
                        : null;
                tasks.add(new TreeEntry(command, argument, new Listed(argument.stat, inStore), first + i));
            }
        }
        tasks.flush();
    }

    /** The listing of a file has its chunks. */
    private List<Optional<List<FileStore.ListedEntry>>> listFilesInStore(List<PathData> arguments) throws IOException {
        if (!(from instanceof RondoFileSystem rondo)) {
            return List.of();
        }
        return rondo.store()
                .batches()
                .list(arguments.stream()
                        .filter(argument -> argument.stat.isFile())
                        .map(argument -> rondo.inStore(argument.path))
                        .toList());
    }

    /** Gathers entries into tasks. For one thread. */
    private final class Tasks {
        /** The longest file of a batch; negative if there are no batches. */
        private final long maxLength;

        private List<TreeEntry> directories = new ArrayList<>();
        private List<TreeEntry> smallFiles = new ArrayList<>();
        private long bytes;

        /** A batch replaces a file by a rename, for which {@code -d} does not ask the same permissions. */
        Tasks() throws IOException {
            maxLength = to instanceof RondoFileSystem rondo && !(options.direct() && options.overwrite())
                    ? rondo.store().batches().maxLength()
                    : -1;
        }

        void add(TreeEntry entry) {
            if (entry.isDirectory()) {
                directories.add(entry);
            } else if (entry.length() <= maxLength) {
                smallFiles.add(entry);
                bytes += entry.length();
            } else {
                submit(() -> copyAlone(entry));
            }
            if (directories.size() == Batches.MAX) {
                flushDirectories();
            } else if (smallFiles.size() == Batches.MAX || bytes >= BATCH_BYTES) {
                flushFiles();
            }
        }

        void flush() {
            flushDirectories();
            flushFiles();
        }

        private void flushDirectories() {
            List<TreeEntry> batch = directories;
            directories = new ArrayList<>();
            if (!batch.isEmpty()) {
                submit(() -> copyDirectories(batch));
            }
        }

        private void flushFiles() {
            List<TreeEntry> batch = smallFiles;
            smallFiles = new ArrayList<>();
            bytes = 0;
            if (!batch.isEmpty()) {
                submit(() -> copyIntoStore(batch, (RondoFileSystem) to));
            }
        }
    }

    private void copyDirectories(List<TreeEntry> directories) throws IOException {
        List<Optional<Boolean>> made = to instanceof RondoFileSystem rondo
                ? rondo.store()
                        .batches()
                        .mkdirs(paths(directories), rondo.applyUmask(null, FsPermission.getDirDefault()))
                : Collections.nCopies(directories.size(), Optional.empty());
        var listings = Listed.of(
                from,
                directories.stream()
                        .map(entry -> entry.source.status().getPath())
                        .toList());
        Tasks tasks = new Tasks();
        for (int i = 0; i < directories.size(); i++) {
            TreeEntry directory = directories.get(i);
            Optional<Boolean> isNew = made.get(i);
            HadoopExceptions.Call<List<Listed>> listing = listings.get(i);
            attempt(directory, () -> {
                if (isNew.isEmpty()) {
                    makeAlone(directory.to());
                }
                copyChildren(directory, listing.run(), isNew.orElse(false), tasks);
            });
        }
        tasks.flush();
    }

    private static void makeAlone(PathData target) throws IOException {
        if (target.exists && !target.stat.isDirectory()) {
            throw new PathIsNotDirectoryException(target.toString());
        } else if (!target.exists && !target.fs.mkdirs(target.path)) {
            PathIOException failure = new PathIOException(target.toString());
            failure.setOperation("mkdir");
            throw failure;
        }
    }

    private void copyChildren(TreeEntry directory, List<Listed> children, boolean isNew, Tasks tasks)
            throws IOException {
        boolean inTurn = mayClash(children.stream().map(Listed::name).toList());
        for (int i = 0; i < children.size() && end.get() == null; i++) {
            TreeEntry child = new TreeEntry(directory, children.get(i), i, isNew);
            if (!inTurn) {
                tasks.add(child);
            } else if (child.isDirectory()) {
                copyDirectories(List.of(child));
            } else {
                copyAlone(child);
            }
        }
        if (options.preserve()) {
            awaitingAttributes.add(directory);
        }
    }

    private static List<String> paths(List<TreeEntry> entries) {
        return entries.stream().map(entry -> entry.path).toList();
    }

    private void copyIntoStore(List<TreeEntry> files, RondoFileSystem rondo) throws IOException {
        Batches batches = rondo.store().batches();
        List<Boolean> free = options.overwrite() || files.stream().allMatch(file -> file.inNewDirectory)
                ? Collections.nCopies(files.size(), true)
                : batches.areFree(paths(files));
        List<Optional<Batches.SmallFile>> copies = new ArrayList<>();
        for (TreeEntry file : files) {
            Optional<byte[]> bytes = free.get(copies.size()) ? read(file) : Optional.empty();
            copies.add(bytes.map(all -> new Batches.SmallFile(file.path, file.path + LocalFiles.COPYING, all)));
        }
        batchesUnderWay.readLock().lock();
        try {
            if (end.get() != null) {
                return;
            }
            batches.write(
                    copies.stream().flatMap(Optional::stream).toList(),
                    options.overwrite(),
                    rondo.applyUmask(null, FsPermission.getFileDefault()));
        } finally {
            batchesUnderWay.readLock().unlock();
        }
        for (int i = 0; i < files.size(); i++) {
            TreeEntry file = files.get(i);
            if (copies.get(i).filter(Batches.SmallFile::isWritten).isEmpty()) {
                submit(() -> copyAlone(file));
            } else if (options.preserve()) {
                submit(() -> attempt(file, () -> command.copyAttributes(file.from(), file.to())));
            }
        }
    }

    private void copyAlone(TreeEntry file) {
        int needed = (int) Math.min(memoryLimit, Math.min(file.length(), blockSize) >> 10);
        memory.acquireUninterruptibly(needed);
        try {
            attempt(file, () -> {
                // The chunks of the listing save the request that opens the file.
                boolean listed = file.source.inStore() != null && file.length() <= BATCH_BYTES && !options.preserve();
                Optional<byte[]> bytes = listed ? read(file) : Optional.empty();
                if (bytes.isPresent()) {
                    command.write(new ByteArrayInputStream(bytes.get()), file.to());
                } else {
                    command.copy(file.from(), file.to());
                }
            });
        } finally {
            memory.release(needed);
        }
    }

    /** The bytes of a small file. Empty if it cannot be read as it was listed. */
    private Optional<byte[]> read(TreeEntry file) {
        byte[] bytes = new byte[(int) file.length()];
        Path path = file.source.status().getPath();
        FileStore.ListedEntry listed = file.source.inStore();
        try {
            if (listed != null && from instanceof RondoFileSystem rondo) {
                // Without chunks, the listing does not tell whether the user may read the file.
                List<ChunkRef> chunks = listed.chunks();
                if (!chunks.isEmpty() && listed.status().length() == bytes.length) {
                    return readAll(new StoreInputStream(path, rondo.store().open(chunks), null, rondo), bytes);
                }
            } else if (from instanceof LocalFileSystem) {
                File local = new File(path.toUri().getPath());
                // A pipe cannot be read again, and checksums are left to Hadoop.
                boolean plain = local.isFile() && !new File(local.getParent(), "." + local.getName() + ".crc").exists();
                return plain ? readAll(new FileInputStream(local), bytes) : Optional.empty();
            }
            return file.source.status().isFile() ? readAll(from.open(path), bytes) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<byte[]> readAll(InputStream opened, byte[] bytes) throws IOException {
        try (opened) {
            boolean same = opened.readNBytes(bytes, 0, bytes.length) == bytes.length && opened.read() < 0;
            return same ? Optional.of(bytes) : Optional.empty();
        }
    }
}
