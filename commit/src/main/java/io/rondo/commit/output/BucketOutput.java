package io.rondo.commit.output;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.wire.Wire;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketReservation;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.Content;
import io.rondo.engine.data.storage.BucketStorage.Upload;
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
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * One job's output directory in a bucket, and the steps of its commit. A bucket has no rename, so attempts upload to the
 * final keys and leave their uploads pending. Rondo's readers follow {@code _SUCCESS}, so the one write of that replaces
 * the old output by the new one. For a job that adds to the output, it lists the kept files too.
 *
 * <pre>
 * NAME/part-r-00000-ID-RANDOM  pending until the decision
 * NAME/_SUCCESS                written when all uploads are completed, and before the old files are deleted
 * NAME/_rondo/reserved         with NAME/_rondo/ID/holder, the {@link BucketReservation}
 * NAME/_rondo/ID/plan-RANDOM   all that publishing needs; one for each preparation, whose receipt is its name
 * </pre>
 *
 * ID is the submission's. A late step changes no other job's files: it touches only keys with that ID, the old files
 * in its plan, and {@code _SUCCESS} on the condition that it is the one in its plan.
 */
public final class BucketOutput implements DirectoryOutput {
    private static final String PLAN = "plan-";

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
    private final BucketReservation reservation;
    private final String hiddenOfAll;
    private final String hidden;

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
        this.reservation = new BucketReservation(bucket, destination, owner.submission());
        this.hiddenOfAll = inside + BucketLayout.HIDDEN + "/";
        this.hidden = hiddenOfAll + owner.submission();
    }

    @Override
    public String hiddenPrefix() {
        return HiddenNames.beside(destination);
    }

    /** Evidence: the ETags of the reservation and of its copy, and then a listing that shows no other job's. */
    @Override
    public void reserve() throws IOException {
        if (bucket.stat(destination).filter(entry -> !entry.directory()).isPresent()) {
            throw exists("It is a file: choose another, or remove it.");
        }
        Optional<String> holder = reservation.take(owner.text());
        if (!reservation.isOurs(holder)) {
            throw ForeignOutput.reservedBy(holder.map(Owner::parse), destination, hiddenOfAll);
        }
        FaultPoint.OUTPUT_RESERVED.reached();
        List<Entry> objects = BucketLayout.objects(bucket, destination);
        if (objects.stream().anyMatch(object -> isPlan(object) && isOurs(object.uri()))) {
            return; // this call is late
        }
        if (objects.stream().anyMatch(object -> object.uri().equals(success)) && isPublished()) {
            release(); // later still
            return;
        }
        try {
            Optional<Owner> rival = reservation.rival(objects).map(Owner::parse);
            if (rival.isPresent()) {
                throw ForeignOutput.reservedBy(rival, destination, hiddenOfAll);
            }
            replaced(objects);
        } catch (RondoException e) {
            release();
            throw e;
        }
        new BucketRehearsal(bucket, destination, hidden + "/rehearsal-" + UUID.randomUUID()).run();
    }

    /** Returns the objects of the old output, or throws if they may not be replaced or added to. */
    private List<Entry> replaced(List<Entry> objects) {
        // A prepared job may have committed, whatever has become of its reservation.
        if (objects.stream().anyMatch(object -> isPlan(object) && !isOurs(object.uri()))) {
            throw ForeignOutput.reservedBy(Optional.empty(), destination, hiddenOfAll);
        }
        List<Entry> old = objects.stream()
                .filter(object -> !object.uri().startsWith(hiddenOfAll) && !isOurs(object.uri()))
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

    private boolean isPlan(Entry object) {
        return object.uri().startsWith(hiddenOfAll) && bucket.name(object).startsWith(PLAN);
    }

    private boolean isOurs(String uri) {
        return uri.startsWith(inside) && uri.indexOf(owner.submission(), inside.length()) >= 0;
    }

    @Override
    public Optional<Owner> holder() throws IOException {
        return reservation.holder().map(Owner::parse);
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
        String receipt = PLAN + UUID.randomUUID();
        bucket.put(hidden + "/" + receipt, Wire.of(Plan.class).encode(plan));
        // Only now, so that this or the next job's reservation sees the other. Earlier releases made no copy.
        if (!reservation.hasCopy() && !reservation.isReserved()) {
            bucket.delete(List.of(hidden + "/" + receipt));
            throw RondoException.user(
                    "output-reserved",
                    "The job has lost its reservation " + inside + BucketLayout.RESERVATION
                            + ", so it cannot commit. Run it again.");
        }
        FaultPoint.OUTPUT_READY.reached();
        return receipt;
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
                || !ForeignOutput.staysInside(file.name())
                || !file.uri().equals(bucket.resolve(destination, file.name()))) {
            throw damaged("cannot take " + file.uri() + " as " + file.name() + ".");
        }
        if (!bucket.partsOf(upload(file)).equals(Optional.of(file.parts()))) {
            throw damaged("has lost the upload of " + file.name() + ". If the bucket has a rule that aborts"
                    + " incomplete uploads, it must leave a job enough time. Run the job again.");
        }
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
        Optional<Content> stored = bucket.get(hidden + "/" + receipt);
        boolean published = isPublished();
        if (stored.isEmpty()) {
            if (published) {
                return;
            }
            throw planRemoved(receipt);
        }
        Plan plan = Wire.of(Plan.class).decode(stored.get().bytes());
        if (!plan.oldFiles().stream().allMatch(uri -> uri.startsWith(inside))) {
            throw damaged("has a plan that would delete objects elsewhere.");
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

    private void complete(PrivateFile file) throws IOException {
        if (!bucket.complete(upload(file), file.parts())
                && bucket.stat(file.uri())
                        .filter(object -> !object.directory() && object.length() == file.length())
                        .isEmpty()) {
            throw damaged("is committed, but its file " + file.name() + " is lost: the upload was aborted, or the"
                    + " object deleted. The output has to be removed and written anew.");
        }
    }

    private void writeSuccess(Plan plan, String receipt) throws IOException {
        if (!plan.oldSuccess().isEmpty() && bucket.putIfMatch(success, plan.oldSuccess(), plan.success())) {
            return;
        }
        // There was no old one, or it was removed. If the plan went with it, this call is late and must not revive it.
        boolean planned = bucket.get(hidden + "/" + receipt).isPresent();
        boolean written = planned && bucket.putIfAbsent(success, plan.success());
        if (!written && !isPublished()) {
            if (!planned) {
                throw planRemoved(receipt);
            }
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    "destination-in-the-way",
                    "the job is committed, but somebody else has written " + success
                            + " meanwhile. Move that away; publication then goes on by itself.");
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
        boolean planned = bucket.get(hidden + "/" + receipt).isPresent();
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
                    : planRemoved(receipt);
        }
    }

    private RondoException planRemoved(String receipt) {
        return damaged("is committed, but cannot be published: " + hidden + "/" + receipt + " was removed.");
    }

    private RondoException damaged(String how) {
        return new RondoException(ErrorKind.INTERNAL, "output-damaged", "The output " + destination + " " + how);
    }

    /** Evidence: whole listings say what is left, and the storage confirms each abort and each deleted key. */
    @Override
    public void clean() throws IOException {
        forEach(
                bucket.uploadsIn(destination).stream()
                        .filter(upload -> isOurs(upload.uri()))
                        .toList(),
                bucket::abort);
        deleteHidden();
        FaultPoint.OUTPUT_CLEANING.reached();
        reservation.dropReservation();
        deleteHidden(); // of a late preparation that has still seen the reservation
        FaultPoint.OUTPUT_CLEANED.reached();
    }

    private void deleteHidden() throws IOException {
        bucket.delete(bucket.listTree(hidden).stream().map(Entry::uri).toList());
    }

    private void release() throws IOException {
        reservation.dropCopy();
        reservation.dropReservation();
    }

    private static Upload upload(PrivateFile file) {
        return new Upload(file.uri(), file.upload());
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
