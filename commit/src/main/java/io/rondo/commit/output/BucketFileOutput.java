package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.wire.Wire;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.Content;
import io.rondo.engine.data.storage.BucketStorage.Upload;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One job's output in a bucket that is one file, and the steps of its commit. Attempts upload to the file's own key and
 * leave their uploads pending. Completing the chosen one replaces the old object in one step, and can happen only once,
 * so a late call cannot bring it back. The {@link HiddenObjects} lie beside the file, in {@code .NAME.rondo-file/}, since
 * some servers allow no keys below an object's.
 *
 * <pre>
 * objects present           state                            next step
 * none                      free                             reserve
 * reservation               tasks write, or nearly cleaned   prepare; else clean
 * plan; upload pending      prepared                         after COMMIT, complete the upload; else clean
 * plan; upload not pending  completed, or lost               compare NAME with the plan; mark the plan as published
 * plan, marked              published; NAME may have moved   clean
 * </pre>
 */
public final class BucketFileOutput implements DirectoryOutput {
    private static final String HOME = "file";

    private final BucketStorage bucket;
    private final String destination;
    private final boolean overwrite;
    private final HiddenObjects hidden;

    record Plan(PrivateFile file, boolean published) {}

    public BucketFileOutput(BucketStorage bucket, OutputTarget target, Owner owner) {
        this.bucket = bucket;
        this.destination = target.uri();
        this.overwrite = target.overwrite();
        this.hidden = new HiddenObjects(bucket, HiddenNames.beside(destination) + HOME, destination, owner);
    }

    /** Whether a job that writes this file is under way, or has left something. It takes one request. */
    public static boolean isUnderWay(BucketStorage bucket, String uri) throws IOException {
        boolean namesObject = uri.indexOf('/', uri.indexOf("//") + 2) > 0 && !uri.endsWith("/");
        return namesObject && !bucket.listTree(HiddenNames.beside(uri) + HOME).isEmpty();
    }

    @Override
    public String hiddenPrefix() {
        return HiddenNames.beside(destination);
    }

    @Override
    public Optional<Owner> holder() throws IOException {
        return hidden.holder();
    }

    /** Evidence: the ETags of the reservation and of its copy, and then a listing that shows no other job's. */
    @Override
    public void reserve() throws IOException {
        hidden.reserve();
        List<Entry> objects = bucket.listTree(hidden.directory());
        if (hidden.hasOwnPlan(objects)) {
            return; // this call is late
        }
        try {
            hidden.requireNoRival(objects);
            requireFree(objects);
        } catch (RondoException e) {
            hidden.release();
            throw e;
        }
        hidden.rehearse();
    }

    private void requireFree(List<Entry> objects) throws IOException {
        hidden.requireNoOtherPlan(objects);
        Optional<Entry> obstacle = obstacle();
        if (obstacle.isPresent()) {
            throw RondoException.user(
                    "output-exists",
                    "The output " + destination + " exists already and nothing in it was touched. "
                            + (obstacle.get().directory()
                                    ? "It is a directory: choose another, or remove it."
                                    : "Choose another, remove it, or give --overwrite."));
        }
    }

    private Optional<Entry> obstacle() throws IOException {
        return bucket.stat(destination).filter(present -> present.directory() || !overwrite);
    }

    /** Evidence: the upload lists the ETags of its parts, the plan has an ETag, and the reservation is read back. */
    @Override
    public String prepare(List<PrivateFile> chosen, Map<String, Long> counters) throws IOException {
        if (chosen.size() != 1) {
            throw hidden.damaged("would have " + chosen.size() + " files in place of one.");
        }
        PrivateFile file = chosen.get(0);
        requireAtDestination(file);
        hidden.requirePending(file);
        FaultPoint.OUTPUT_GATHERED.reached();
        requireFree(bucket.listTree(hidden.directory()));
        return hidden.keepPlan(Wire.of(Plan.class).encode(new Plan(file, false)));
    }

    /** The job's code could name any upload. */
    private void requireAtDestination(PrivateFile file) {
        if (!file.uri().equals(destination)) {
            throw hidden.damaged("cannot take " + file.uri() + ".");
        }
    }

    /** Evidence: the completion gives an ETag, or else the object has the file's length and checksum. */
    @Override
    public void publish(String receipt) throws IOException {
        Content stored = bucket.get(hidden.plan(receipt)).orElseThrow(() -> hidden.planRemoved(receipt));
        Plan plan = Wire.of(Plan.class).decode(stored.bytes());
        if (plan.published()) {
            return;
        }
        PrivateFile file = plan.file();
        requireAtDestination(file);
        Upload upload = HiddenObjects.upload(file);
        requireNoObstacle(upload);
        FaultPoint.OUTPUT_PUBLISHING.reached();
        if (!(overwrite ? bucket.complete(upload, file.parts()) : bucket.completeIfAbsent(upload, file.parts()))
                && !FileEvidence.matches(bucket, destination, file.length(), OptionalInt.of(file.crc()))) {
            requireNoObstacle(upload);
            throw hidden.lost(file);
        }
        FaultPoint.OUTPUT_PUBLISHED.reached();
        // The condition keeps a late call from reviving a plan that has been cleaned.
        bucket.putIfMatch(
                hidden.plan(receipt), stored.identity(), Wire.of(Plan.class).encode(new Plan(file, true)));
    }

    /** It asks in this order, since what is there may be the work of another call. */
    private void requireNoObstacle(Upload upload) throws IOException {
        if (obstacle().isPresent() && bucket.partsOf(upload).isPresent()) {
            throw Obstacle.blocking(
                    "the job is committed, but somebody else has written " + destination + " meanwhile", null);
        }
    }

    @Override
    public void publish() throws IOException {
        if (progress() == Progress.PREPARED) {
            publish(hidden.receipts().get(0));
        }
    }

    @Override
    public Progress progress() throws IOException {
        for (String receipt : hidden.receipts()) {
            Plan plan = Wire.of(Plan.class)
                    .decode(bucket.get(hidden.plan(receipt))
                            .orElseThrow(() -> hidden.planRemoved(receipt))
                            .bytes());
            PrivateFile file = plan.file();
            requireAtDestination(file);
            if (bucket.partsOf(HiddenObjects.upload(file)).isPresent()) {
                return Progress.PREPARED;
            } else if (plan.published()
                    || FileEvidence.matches(bucket, destination, file.length(), OptionalInt.of(file.crc()))) {
                return Progress.COMMITTED;
            }
        }
        return hidden.receipts().isEmpty() ? Progress.RESERVED : Progress.UNCLEAR;
    }

    /**
     * The key of an upload does not tell its job. But a job has its copy of the reservation before it uploads, so if no
     * other has one after the listing, no other needs any of those uploads.
     */
    @Override
    public void clean() throws IOException {
        List<Upload> uploads = bucket.uploadsIn(destination.substring(0, destination.lastIndexOf('/') + 1));
        boolean alone = hidden.holdsAlone();
        for (Upload upload : uploads) {
            if (alone && upload.uri().equals(destination) || hidden.isOfRehearsal(upload)) {
                bucket.abort(upload);
            }
        }
        hidden.clean();
    }
}
