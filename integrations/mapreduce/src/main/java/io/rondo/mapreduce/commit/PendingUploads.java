package io.rondo.mapreduce.commit;

import io.rondo.api.IllegalPlan;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.hadoop.JobFileSystems;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketReservation;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.PendingFile;
import io.rondo.engine.data.storage.BucketStorage.Upload;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;

/**
 * An output in a bucket, which has no rename. An attempt writes to its own disk, and then uploads its files to their final
 * keys without completing them.
 *
 * <pre>
 * NAME/part-r-00000             pending until the decision
 * NAME/_SUCCESS                 written when all uploads are completed
 * NAME/_rondo/reserved          with NAME/_rondo/JOB/holder, the {@link BucketReservation}
 * NAME/_rondo/JOB/keys-ATTEMPT  written before the attempt's uploads, so that cleaning knows them from those of others
 * NAME/_rondo/JOB/files-ATTEMPT its uploads
 * NAME/_rondo/JOB/plan-RANDOM   those of the chosen attempts
 * NAME/_rondo/JOB/maps/PATH     a copy, for reducers, of what a map has written to NAME/PATH past its committer
 * </pre>
 */
final class PendingUploads implements OutputHold {
    private static final int REQUESTS_AT_ONCE = 32;
    private static final int BUFFER_BYTES = 1 << 20;

    private static final String KEYS = "keys-";
    private static final String FILES = "files-";
    private static final String MAPS = "maps";

    private final BucketStorage bucket;
    private final Configuration conf;
    private final Path destination;
    private final String job;
    private final String inside;
    private final String hidden;
    private final BucketReservation reservation;

    private record PendingObject(String uri, long length, String upload, List<String> parts) {
        Upload id() {
            return new Upload(uri, upload);
        }
    }

    /** @param replaced the {@link #version}s of old objects that could be taken for completed uploads */
    private record Manifest(List<PendingObject> objects, boolean marksSuccess, List<String> replaced) {}

    private record Keys(List<String> uris) {}

    PendingUploads(Path destination, String job, Configuration conf) {
        URI uri = destination.toUri();
        String directory = uri.getScheme() + "://" + uri.getAuthority() + uri.getPath();
        this.bucket = JobFileSystems.bucket(directory, conf);
        this.conf = conf;
        this.destination = destination;
        this.job = job;
        this.reservation = new BucketReservation(bucket, directory, job);
        this.inside = BucketLayout.prefix(bucket, directory);
        this.hidden = inside + BucketLayout.HIDDEN + "/" + job + "/";
    }

    private Optional<byte[]> read(String uri) throws IOException {
        return bucket.get(uri).map(BucketStorage.Content::bytes);
    }

    /** Evidence: the reservation has an ETag, its copy is read back, and no other job has one. */
    @Override
    public void claim(JobID id) throws IOException {
        Optional<String> holder = reservation.take(new String(OutputHold.claimOf(job, id), StandardCharsets.UTF_8));
        if (!reservation.isOurs(holder)) {
            throw taken(holder);
        }
        Optional<String> rival = reservation.rival();
        if (rival.isPresent()) {
            throw taken(rival);
        }
        requireHeld();
    }

    /** Writes a small object, and reads it back. */
    private void store(String uri, byte[] content) throws IOException {
        bucket.put(uri, content);
        if (!Arrays.equals(read(uri).orElse(null), content)) {
            throw new IOException("The bucket has accepted " + uri + ", but does not have it.");
        }
    }

    private ConnectorRefusal taken(Optional<String> claim) {
        return OutputHold.taken(destination, claim.map(text -> text.getBytes(StandardCharsets.UTF_8)));
    }

    private void requireHeld() throws IOException {
        if (!reservation.hasCopy()) {
            throw new IOException("The job is over, or has lost its reservation in " + hidden + ".");
        }
    }

    @Override
    public void open() {}

    @Override
    public Path work() {
        return destination; // a committer that works here is not hidden
    }

    @Override
    public HiddenAttempt begin(JobConf conf, TaskAttemptID attempt, CommitPlan plan) throws IOException {
        java.nio.file.Path scratch = java.nio.file.Path.of(conf.getTrimmedStrings(MRConfig.LOCAL_DIR)[0]);
        java.nio.file.Path directory = Files.createTempDirectory(Files.createDirectories(scratch), "output")
                .resolve("out");
        conf.set(FileOutputFormat.OUTDIR, new Path(directory.toUri()).toString());
        conf.setInt(FileOutputCommitter.FILEOUTPUTCOMMITTER_ALGORITHM_VERSION, 2);
        return new LocalFiles(directory, attempt, conf.getNumReduceTasks() > 0);
    }

    private final class LocalFiles implements HiddenAttempt {
        private final java.nio.file.Path directory;
        private final TaskAttemptID attempt;
        private final boolean hasReducers;
        private final List<Upload> begun = new ArrayList<>();
        /** The files that reducers may look for, by the URIs of their copies. */
        private final Map<String, java.nio.file.Path> copies = new TreeMap<>();

        private boolean announced;

        LocalFiles(java.nio.file.Path directory, TaskAttemptID attempt, boolean hasReducers) {
            this.directory = directory;
            this.attempt = attempt;
            this.hasReducers = hasReducers;
        }

        @Override
        public Optional<Path> filesOfMaps() {
            return attempt.getTaskType() == TaskType.REDUCE
                    ? Optional.of(new Path(destination, BucketLayout.HIDDEN + "/" + job + "/" + MAPS))
                    : Optional.empty();
        }

        @Override
        public void written() throws IOException {
            if (hasReducers && attempt.getTaskType() == TaskType.MAP) {
                files().values().forEach(file -> copies.put(hidden + MAPS + "/" + directory.relativize(file), file));
            }
        }

        @Override
        public String handOver(Runnable progress) throws IOException {
            Map<String, java.nio.file.Path> files = files();
            if (files.isEmpty()) {
                return "";
            }
            announced = true;
            List<String> keys = new ArrayList<>(files.keySet());
            keys.addAll(copies.keySet());
            store(hidden + KEYS + attempt, Wire.of(Keys.class).encode(new Keys(keys)));
            requireHeld();
            for (Map.Entry<String, java.nio.file.Path> file : copies.entrySet()) {
                PendingObject copy = upload(file.getValue(), file.getKey(), progress);
                bucket.complete(copy.id(), copy.parts());
                if (bucket.stat(copy.uri()).isEmpty()
                        || bucket.partsOf(copy.id()).isPresent()) {
                    throw new IOException("The bucket has not completed the upload of " + copy.uri() + ".");
                }
            }
            List<PendingObject> objects = new ArrayList<>();
            for (Map.Entry<String, java.nio.file.Path> file : files.entrySet()) {
                objects.add(upload(file.getValue(), file.getKey(), progress));
            }
            store(hidden + receipt(), Wire.of(Manifest.class).encode(new Manifest(objects, false, List.of())));
            return receipt();
        }

        private String receipt() {
            return FILES + attempt;
        }

        /** By their URIs in the bucket. */
        private Map<String, java.nio.file.Path> files() throws IOException {
            Map<String, java.nio.file.Path> files = new TreeMap<>();
            try (Stream<java.nio.file.Path> tree = Files.walk(directory.getParent())) {
                for (java.nio.file.Path file : tree.filter(Files::isRegularFile).toList()) {
                    String name = file.getFileName().toString();
                    if (!file.startsWith(directory)) {
                        throw new IllegalPlan("A task has written " + name + " beside its output directory, which is on"
                                + " its own disk if the output is in a bucket. Give that file a path of its own.");
                    } else if (!file.startsWith(directory.resolve(FileOutputCommitter.PENDING_DIR_NAME))
                            && !(name.startsWith(".") && name.endsWith(".crc"))) {
                        files.put(inside + directory.relativize(file), file);
                    }
                }
            }
            return files;
        }

        private PendingObject upload(java.nio.file.Path file, String uri, Runnable progress) throws IOException {
            PendingFile pending = bucket.beginUpload(uri);
            byte[] buffer = new byte[BUFFER_BYTES];
            long length = 0;
            try (pending;
                    InputStream in = Files.newInputStream(file)) {
                for (int count; (count = in.read(buffer)) >= 0; length += count) {
                    pending.write(buffer, 0, count);
                    progress.run();
                }
            }
            begun.add(pending.upload());
            return new PendingObject(uri, length, pending.upload().id(), pending.parts());
        }

        @Override
        public void close() throws IOException {
            FileUtil.fullyDelete(directory.getParent().toFile());
            if (announced && !reservation.hasCopy()) {
                forEach(begun, bucket::abort);
                List<String> own = new ArrayList<>(copies.keySet());
                own.addAll(List.of(hidden + KEYS + attempt, hidden + receipt()));
                bucket.delete(own);
            }
        }
    }

    private Manifest manifest(String name) throws IOException {
        return Wire.of(Manifest.class)
                .decode(read(hidden + name).orElseThrow(() -> new FileNotFoundException(hidden + name + " is gone.")));
    }

    /** Evidence: the bucket lists the parts of each upload as they were sent, and the plan is read back. */
    @Override
    public String prepare(List<String> written, JobConf conf, CommitPlan plan, Notes notes, JobCommitter committer)
            throws IOException {
        Map<String, Manifest> manifests = new ConcurrentHashMap<>();
        forEach(written, receipt -> manifests.put(receipt, manifest(receipt)));
        Map<String, PendingObject> byUri = new TreeMap<>(); // a later task's file replaces an earlier one's
        written.forEach(receipt -> manifests.get(receipt).objects().forEach(object -> byUri.put(object.uri(), object)));
        List<PendingObject> objects = List.copyOf(byUri.values());
        Set<String> replaced = ConcurrentHashMap.newKeySet();
        forEach(objects, object -> {
            version(object).ifPresent(replaced::add);
            if (!bucket.partsOf(object.id()).equals(Optional.of(object.parts()))) {
                throw new ConnectorRefusal(
                        "The upload of " + object.uri() + " is lost. If the bucket has a rule that aborts"
                                + " incomplete uploads, it must leave a job enough time. Run the job again.");
            }
        });
        String receipt = "plan-" + UUID.randomUUID();
        boolean marks = conf.getBoolean(FileOutputCommitter.SUCCESSFUL_JOB_OUTPUT_DIR_MARKER, true);
        store(hidden + receipt, Wire.of(Manifest.class).encode(new Manifest(objects, marks, List.copyOf(replaced))));
        requireHeld();
        return receipt;
    }

    @Override
    public Optional<Path> otherOutput() throws IOException {
        return new Directories(destination, conf).outputFileIn(destination);
    }

    /** Names what is at an upload's key, if that has the upload's length. */
    private Optional<String> version(PendingObject object) throws IOException {
        return bucket.stat(object.uri())
                .filter(present -> present.length() == object.length())
                .map(present -> object.uri() + " " + present.identity() + " " + present.modifiedMillis());
    }

    /**
     * Evidence: each key has an object of its upload's length, which is not the one that was there before, and only then
     * is {@code _SUCCESS} written and read back. An old object goes only by the completion of its successor.
     */
    @Override
    public void publish(String prepared) throws IOException {
        Manifest plan = manifest(prepared);
        Set<String> replaced = Set.copyOf(plan.replaced());
        forEach(plan.objects(), object -> {
            boolean accepted = bucket.complete(object.id(), object.parts());
            Optional<String> present = version(object);
            if (present.isPresent() && !replaced.contains(present.get())) {
                return;
            } else if (bucket.partsOf(object.id()).isPresent()) {
                throw new IOException("The bucket has not completed the upload of " + object.uri() + ".");
            } else if (!accepted || present.isEmpty()) { // else it has the old one's content, and its second
                throw new FileNotFoundException(
                        object.uri() + " is lost: its upload was aborted, or the object deleted.");
            }
        });
        if (plan.marksSuccess() && reservation.hasCopy()) { // a late call must not mark what is there now
            store(inside + BucketLayout.SUCCESS, new byte[0]);
        }
    }

    /** Evidence: the aborted uploads are gone before the lists of them are deleted, and so are those in the end. */
    @Override
    public void clean() throws IOException {
        reservation.dropCopy(); // from now on attempts abort their own uploads
        List<String> own =
                bucket.listTree(hidden).stream().map(Storage.Entry::uri).toList();
        Set<String> uris = ConcurrentHashMap.newKeySet();
        forEach(
                own.stream().filter(uri -> uri.startsWith(hidden + KEYS)).toList(),
                uri -> read(uri)
                        .ifPresent(keys ->
                                uris.addAll(Wire.of(Keys.class).decode(keys).uris())));
        List<Upload> uploads = uris.isEmpty()
                ? List.of()
                : bucket.uploadsIn(inside).stream()
                        .filter(upload -> uris.contains(upload.uri()))
                        .toList();
        // Asked after the listing: the next job's uploads have the same keys, but begin after its claim.
        boolean allOurs = uploads.isEmpty()
                || reservation.isReserved()
                || reservation.holder().isEmpty();
        forEach(allOurs ? uploads : handedOver(own), this::abort);
        bucket.delete(own);
        reservation.dropReservation();
        if (reservation.isReserved()
                || reservation.hasCopy()
                || (!own.isEmpty() && !bucket.listTree(hidden).isEmpty())) {
            throw new IOException("The job's objects in " + inside + BucketLayout.HIDDEN + " are not all deleted yet.");
        }
    }

    /** The uploads that are known by their ids, from the attempts' manifests among these objects. */
    private List<Upload> handedOver(List<String> own) throws IOException {
        Set<Upload> uploads = ConcurrentHashMap.newKeySet();
        forEach(
                own.stream().filter(uri -> uri.startsWith(hidden + FILES)).toList(),
                uri -> read(uri)
                        .map(bytes -> Wire.of(Manifest.class).decode(bytes))
                        .ifPresent(manifest -> manifest.objects().forEach(object -> uploads.add(object.id()))));
        return List.copyOf(uploads);
    }

    private void abort(Upload upload) throws IOException {
        bucket.abort(upload);
        if (bucket.partsOf(upload).isPresent()) {
            throw new IOException("The bucket has not aborted the upload of " + upload.uri() + ".");
        }
    }

    private interface Request<T> {
        void send(T subject) throws IOException;
    }

    private static <T> void forEach(List<T> subjects, Request<T> request) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(REQUESTS_AT_ONCE, new DaemonThreads("bucket-commit"));
        try {
            List<Future<?>> answers = new ArrayList<>();
            for (T subject : subjects) {
                answers.add(threads.submit(() -> {
                    request.send(subject);
                    return null;
                }));
            }
            for (Future<?> answer : answers) {
                answer.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a bucket");
        } finally {
            threads.shutdownNow();
        }
    }
}
