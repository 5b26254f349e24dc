package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.wire.Wire;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.Content;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.SuccessFile;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One job's output directory in a bucket, and the steps of its commit. A bucket has no rename, so attempts upload to the
 * final keys and leave their uploads pending. Rondo's readers follow {@code _SUCCESS}, so the one write of that replaces
 * the old output by the new one. For a job that adds to the output, it lists the kept files too.
 *
 * <pre>
 * NAME/part-r-00000-ID-RANDOM  pending until the decision
 * NAME/_SUCCESS                written when all uploads are completed, and before the old files are deleted
 * NAME/_rondo/                 the {@link HiddenObjects}
 * </pre>
 *
 * ID is the submission's. A late step changes no other job's files: it touches only keys with that ID, the old files
 * in its plan, and {@code _SUCCESS} on the condition that it is the one in its plan.
 */
public final class BucketOutput implements DirectoryOutput {
    /** Within a path in an output: the reservation, plan or run record of a job that writes further down. */
    private static final Pattern OF_INNER_JOB =
            Pattern.compile("/" + BucketLayout.HIDDEN + "/|\\.rondo-run-[0-9a-f-]{36}/");

    private final BucketStorage bucket;
    private final String destination;
    private final Owner owner;
    private final boolean overwrite;
    private final Kept kept;
    /** How the URIs of all the destination's objects begin. */
    private final String inside;

    private final String success;
    private final HiddenObjects hidden;

    /**
     * @param success the content of the new {@code _SUCCESS}
     * @param oldSuccess the identity of the one that it replaces; empty if there is none
     * @param oldFiles the URIs of the replaced output's other objects
     * @param counters for a job that adds to the output, whose {@code _SUCCESS} is made when it is published
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Plan(
            List<PrivateFile> files,
            byte[] success,
            String oldSuccess,
            List<String> oldFiles,
            Map<String, Long> counters) {}

    public BucketOutput(BucketStorage bucket, OutputTarget target, Owner owner) {
        this.bucket = bucket;
        this.destination = target.uri().replaceFirst("/$", "");
        this.owner = owner;
        this.overwrite = target.overwrite();
        this.kept = target.kept();
        this.inside = BucketLayout.prefix(bucket, destination);
        this.success = inside + SuccessFile.NAME;
        this.hidden = new HiddenObjects(bucket, destination, destination, owner);
    }

    @Override
    public String hiddenPrefix() {
        return HiddenNames.beside(destination);
    }

    /** Evidence: the ETags of the reservation and of its copy, and then a listing that shows no other job's. */
    @Override
    public void reserve() throws IOException {
        requireNoFile(); // some servers take no key below an object's
        hidden.reserve();
        List<Entry> objects = BucketLayout.objects(bucket, destination);
        if (hidden.hasOwnPlan(objects)) {
            return; // this call is late
        }
        if (objects.stream().anyMatch(object -> object.uri().equals(success)) && isPublished()) {
            hidden.release(); // later still
            return;
        }
        try {
            hidden.requireNoRival(objects);
            if (BucketFileOutput.isUnderWay(bucket, destination)) {
                throw RondoException.user(
                        "output-reserved",
                        "Another job is writing " + destination + " as a single file. Wait for its end. If it ran"
                                + " without a cluster and has died, run bin/rondo recover on its output.");
            }
            requireNoFile(); // such a job may have ended meanwhile
            replaced(objects);
        } catch (RondoException e) {
            hidden.release();
            throw e;
        }
        hidden.rehearse();
    }

    private void requireNoFile() throws IOException {
        if (bucket.stat(destination).filter(entry -> !entry.directory()).isPresent()) {
            throw exists("It is a file: choose another, or remove it.");
        }
    }

    /** Returns the objects of the old output, or throws if they may not be replaced or added to. */
    private List<Entry> replaced(List<Entry> objects) {
        hidden.requireNoOtherPlan(objects);
        List<Entry> old = objects.stream()
                .filter(object -> !hidden.contains(object) && !isOurs(object.uri()))
                .toList();
        for (Entry object : old) {
            if (OF_INNER_JOB.matcher(object.uri().substring(inside.length())).find()) {
                throw RondoException.user(
                        "output-reserved",
                        "Another job is writing within the output " + destination + ", as " + object.uri()
                                + " shows. Wait for its end. If it ran without a cluster and has died, run bin/rondo"
                                + " recover on its output.");
            }
        }
        if (kept.any()) {
            return old;
        }
        if (!old.isEmpty() && !overwrite) {
            throw exists("Choose another, remove it, or give --overwrite.");
        }
        if (!ForeignOutput.looksLikeOutput(old.stream()
                .map(object -> object.uri().substring(inside.length()).split("/", 2)[0])
                .toList())) {
            throw ForeignOutput.notWrittenByJob(destination);
        }
        return old;
    }

    private RondoException exists(String advice) {
        return RondoException.user(
                "output-exists",
                "The output " + destination + " exists already and nothing in it was touched. " + advice);
    }

    private boolean isOurs(String uri) {
        return uri.startsWith(inside) && uri.indexOf(owner.submission(), inside.length()) >= 0;
    }

    @Override
    public Optional<Owner> holder() throws IOException {
        return hidden.holder();
    }

    private boolean isPublished() throws IOException {
        return bucket.get(success)
                .filter(content -> SuccessFile.isOf(owner.submission(), text(content)))
                .isPresent();
    }

    private static String text(Content content) {
        return new String(content.bytes(), StandardCharsets.UTF_8);
    }

    /** Evidence: each upload lists the ETags of its parts, the plan has an ETag, and the reservation is read back. */
    @Override
    public String prepare(List<PrivateFile> chosen, Map<String, Long> counters) throws IOException {
        List<PrivateFile> files =
                chosen.stream().sorted(Comparator.comparing(PrivateFile::name)).toList();
        forEach(files, this::verify);
        FaultPoint.OUTPUT_GATHERED.reached();
        List<Entry> old = replaced(BucketLayout.objects(bucket, destination));
        Plan plan = kept.any() ? planToAdd(files, counters, old) : planToReplace(files, counters, old);
        return hidden.keepPlan(Wire.of(Plan.class).encode(plan));
    }

    private Plan planToReplace(List<PrivateFile> files, Map<String, Long> counters, List<Entry> old)
            throws IOException {
        return new Plan(
                files,
                successOf(List.of(), files, counters),
                old.stream()
                        .filter(object -> object.uri().equals(success))
                        .map(Entry::identity)
                        .findAny()
                        .orElse(""),
                old.stream().map(Entry::uri).filter(uri -> !uri.equals(success)).toList(),
                Map.of());
    }

    private Plan planToAdd(List<PrivateFile> files, Map<String, Long> counters, List<Entry> old) {
        BucketContents contents = new BucketContents(inside, old);
        List<String> paths = files.stream().map(PrivateFile::name).toList();
        contents.requireRoomFor(paths);
        return new Plan(
                files,
                new byte[0],
                "",
                kept == Kept.OTHER_PARTITIONS ? contents.inPartitionsOf(paths) : List.of(),
                counters);
    }

    private void verify(PrivateFile file) throws IOException {
        if (!isOurs(file.uri()) // the job's code could name any upload
                || !PreparedDirectory.staysInside(file.name())
                || !file.uri().equals(bucket.resolve(destination, file.name()))) {
            throw hidden.damaged("cannot take " + file.uri() + " as " + file.name() + ".");
        }
        hidden.requirePending(file);
    }

    private byte[] successOf(List<SuccessFile.Part> earlier, List<PrivateFile> files, Map<String, Long> counters)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        List<SuccessFile.Part> parts = new ArrayList<>(earlier);
        files.forEach(file -> parts.add(new SuccessFile.Part(file.name(), file.length(), file.crc())));
        parts.sort(Comparator.comparing(SuccessFile.Part::name));
        SuccessFile.write(owner.job(), owner.submission(), parts, counters, bytes::write);
        return bytes.toByteArray();
    }

    /**
     * Evidence: each completion gives an ETag, or its object is found with the right length; then {@code _SUCCESS} gives
     * an ETag, or is read back as this job's. The old files are deleted only after both.
     */
    @Override
    public void publish(String receipt) throws IOException {
        Optional<Content> stored = bucket.get(hidden.plan(receipt));
        boolean published = isPublished();
        if (stored.isEmpty()) {
            if (published) {
                return;
            }
            throw hidden.planRemoved(receipt);
        }
        Plan plan = Wire.of(Plan.class).decode(stored.get().bytes());
        if (!plan.oldFiles().stream().allMatch(uri -> uri.startsWith(inside))) {
            throw hidden.damaged("has a plan that would delete objects elsewhere.");
        }
        if (!published) {
            forEach(plan.files(), this::complete);
            FaultPoint.OUTPUT_PUBLISHING.reached();
            if (kept.any()) {
                extendSuccess(plan, receipt);
            } else {
                writeSuccess(plan, receipt);
            }
        }
        FaultPoint.OUTPUT_PUBLISHED.reached();
        bucket.delete(plan.oldFiles());
    }

    @Override
    public void publish() throws IOException {
        List<String> receipts = hidden.receipts();
        if (!receipts.isEmpty()) {
            publish(receipts.get(0));
        }
    }

    /** An upload is completed only after the decision. */
    @Override
    public Progress progress() throws IOException {
        if (isPublished()
                || BucketLayout.objects(bucket, destination).stream()
                        .anyMatch(object -> !hidden.contains(object) && isOurs(object.uri()))) {
            return Progress.COMMITTED;
        }
        List<String> receipts = hidden.receipts();
        if (receipts.isEmpty()) {
            return Progress.RESERVED;
        }
        Content plan = bucket.get(hidden.plan(receipts.get(0))).orElseThrow(() -> hidden.planRemoved(receipts.get(0)));
        for (PrivateFile file : Wire.of(Plan.class).decode(plan.bytes()).files()) {
            if (bucket.partsOf(HiddenObjects.upload(file)).isEmpty()) {
                return Progress.UNCLEAR; // a lifecycle rule may have ended the upload
            }
        }
        return Progress.PREPARED;
    }

    private void complete(PrivateFile file) throws IOException {
        if (!bucket.complete(HiddenObjects.upload(file), file.parts())
                && bucket.stat(file.uri())
                        .filter(object -> !object.directory() && object.length() == file.length())
                        .isEmpty()) {
            throw hidden.lost(file);
        }
    }

    private void writeSuccess(Plan plan, String receipt) throws IOException {
        if (!plan.oldSuccess().isEmpty() && bucket.putIfMatch(success, plan.oldSuccess(), plan.success())) {
            return;
        }
        // There was no old one, or it was removed. If the plan went with it, this call is late and must not revive it.
        boolean planned = bucket.get(hidden.plan(receipt)).isPresent();
        boolean written = planned && bucket.putIfAbsent(success, plan.success());
        if (!written && !isPublished()) {
            if (!planned) {
                throw hidden.planRemoved(receipt);
            }
            throw Obstacle.blocking(
                    "the job is committed, but somebody else has written " + success + " meanwhile", null);
        }
    }

    /**
     * Lists the kept files only now, so that what others have added or removed since the preparation counts. The old
     * {@code _SUCCESS} is read before the plan is looked for: if the plan is still there, no later job has written it.
     */
    private void extendSuccess(Plan plan, String receipt) throws IOException {
        Optional<Content> old = bucket.get(success);
        if (old.isPresent() && SuccessFile.isOf(owner.submission(), text(old.get()))) {
            return;
        }
        List<Entry> others = BucketLayout.objects(bucket, destination).stream()
                .filter(object -> !isOurs(object.uri()))
                .toList();
        byte[] content =
                successOf(new BucketContents(inside, others).kept(old, plan.oldFiles()), plan.files(), plan.counters());
        boolean planned = bucket.get(hidden.plan(receipt)).isPresent();
        boolean written = planned
                && (old.isPresent()
                        ? bucket.putIfMatch(success, old.get().identity(), content)
                        : bucket.putIfAbsent(success, content));
        if (!written && !isPublished()) {
            throw planned
                    ? RondoException.retryable(
                            "destination-in-the-way",
                            "the job is committed, but somebody else has just written " + success
                                    + ". Publication goes on by itself.")
                    : hidden.planRemoved(receipt);
        }
    }

    /** Evidence: whole listings say what is left, and the storage confirms each abort and each deleted key. */
    @Override
    public void clean() throws IOException {
        forEach(
                bucket.uploadsIn(destination).stream()
                        .filter(upload -> isOurs(upload.uri()))
                        .toList(),
                bucket::abort);
        hidden.clean();
    }

    private interface Request<T> {
        void send(T subject) throws IOException;
    }

    private static <T> void forEach(List<T> subjects, Request<T> request) throws IOException {
        try (DiskWaits requests = DiskWaits.ofRequests()) {
            for (T subject : subjects) {
                requests.start(() -> request.send(subject));
            }
            requests.await();
        }
    }
}
