package io.rondo.commit.output;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketReservation;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.Upload;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What a job keeps in a bucket while it commits an output there, whether that is a directory or one file.
 *
 * <pre>
 * HOME/_rondo/reserved        with HOME/_rondo/ID/holder, the {@link BucketReservation}
 * HOME/_rondo/ID/plan-RANDOM  all that publishing needs; one for each preparation, whose receipt is its name
 * </pre>
 */
final class HiddenObjects {
    private static final String PLAN = "plan-";

    private final BucketStorage bucket;
    private final String destination;
    private final Owner owner;
    private final BucketReservation reservation;
    private final String ofAll;
    private final String own;

    HiddenObjects(BucketStorage bucket, String home, String destination, Owner owner) {
        this.bucket = bucket;
        this.destination = destination;
        this.owner = owner;
        this.reservation = new BucketReservation(bucket, home, owner.submission());
        this.ofAll = BucketLayout.prefix(bucket, home) + BucketLayout.HIDDEN + "/";
        this.own = ofAll + owner.submission();
    }

    /** The URI of the directory with the objects of all jobs. */
    String directory() {
        return ofAll.substring(0, ofAll.length() - 1);
    }

    boolean contains(Entry object) {
        return object.uri().startsWith(ofAll);
    }

    /** The caller must then list the objects and {@link #requireNoRival}. */
    void reserve() throws IOException {
        Optional<String> holder = reservation.take(owner.text());
        if (!reservation.isOurs(holder)) {
            throw LostJobs.reservedBy(holder.map(Owner::parse), destination);
        }
        FaultPoint.OUTPUT_RESERVED.reached();
    }

    Optional<Owner> holder() throws IOException {
        return reservation.holder().map(Owner::parse);
    }

    void requireNoRival(List<Entry> objects) throws IOException {
        Optional<Owner> rival = reservation.rival(objects).map(Owner::parse);
        if (rival.isPresent()) {
            throw LostJobs.reservedBy(rival, destination);
        }
    }

    /** A prepared job may have committed, whatever has become of its reservation. */
    void requireNoOtherPlan(List<Entry> objects) {
        for (Entry object : objects) {
            if (isPlan(object) && !isOwn(object)) {
                String submission = object.uri().substring(ofAll.length()).split("/", 2)[0];
                throw LostJobs.reservedBy(Optional.of(new Owner(submission, "?")), destination);
            }
        }
    }

    boolean hasOwnPlan(List<Entry> objects) {
        return objects.stream().anyMatch(object -> isPlan(object) && isOwn(object));
    }

    /** Whether this job has reserved the output, and no other has a copy of a reservation or a plan. */
    boolean holdsAlone() throws IOException {
        return reservation.isOurs(reservation.holder())
                && bucket.listTree(directory()).stream()
                        .noneMatch(object -> !isOwn(object) && (isPlan(object) || reservation.isCopy(object)));
    }

    private boolean isPlan(Entry object) {
        return contains(object) && bucket.name(object).startsWith(PLAN);
    }

    private boolean isOwn(Entry object) {
        return object.uri().startsWith(own + "/");
    }

    void rehearse() throws IOException {
        new BucketRehearsal(bucket, destination, own + "/rehearsal-" + UUID.randomUUID()).run();
    }

    boolean isOfRehearsal(Upload upload) {
        return upload.uri().startsWith(own + "/");
    }

    /** Returns the receipt. Evidence: the plan has an ETag, and the reservation is read back. */
    String keepPlan(byte[] plan) throws IOException {
        String receipt = PLAN + UUID.randomUUID();
        bucket.put(plan(receipt), plan);
        // Only now, so that this or the next job's reservation sees the other. Earlier releases made no copy.
        if (!reservation.hasCopy() && !reservation.isReserved()) {
            bucket.delete(List.of(plan(receipt)));
            throw RondoException.user(
                    "output-reserved",
                    "The job has lost its reservation " + ofAll + "reserved, so it cannot commit. Run it again.");
        }
        FaultPoint.OUTPUT_READY.reached();
        return receipt;
    }

    /** The receipts of all preparations, whose plans have the same files. */
    List<String> receipts() throws IOException {
        return bucket.listTree(own).stream()
                .filter(this::isPlan)
                .map(bucket::name)
                .toList();
    }

    /** The URI of a plan. */
    String plan(String receipt) {
        return own + "/" + receipt;
    }

    /** Evidence: the upload lists the ETags of its parts. */
    void requirePending(PrivateFile file) throws IOException {
        if (!bucket.partsOf(upload(file)).equals(Optional.of(file.parts()))) {
            throw damaged("has lost the upload of " + file.name() + ". If the bucket has a rule that aborts"
                    + " incomplete uploads, it must leave a job enough time. Run the job again.");
        }
    }

    static Upload upload(PrivateFile file) {
        return new Upload(file.uri(), file.upload());
    }

    RondoException lost(PrivateFile file) {
        return damaged("is committed, but its file " + file.name() + " is lost: the upload was aborted, or the"
                + " object deleted. The output has to be removed and written anew.");
    }

    RondoException planRemoved(String receipt) {
        return damaged("is committed, but cannot be published: " + plan(receipt) + " was removed.");
    }

    RondoException damaged(String how) {
        return new RondoException(ErrorKind.INTERNAL, "output-damaged", "The output " + destination + " " + how);
    }

    /** For a job that is refused. */
    void release() throws IOException {
        reservation.dropCopy();
        reservation.dropReservation();
    }

    void clean() throws IOException {
        deleteOwn();
        FaultPoint.OUTPUT_CLEANING.reached();
        reservation.dropReservation();
        deleteOwn(); // of a late preparation that has still seen the reservation
        FaultPoint.OUTPUT_CLEANED.reached();
    }

    private void deleteOwn() throws IOException {
        bucket.delete(bucket.listTree(own).stream().map(Entry::uri).toList());
    }
}
