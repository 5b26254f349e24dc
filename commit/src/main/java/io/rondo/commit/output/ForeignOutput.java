package io.rondo.commit.output;

import io.rondo.api.io.OutputFile;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.OutputGuard;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.ListedFiles;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.SuccessFile;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * One job's output directory on a foreign store, and the steps of its commit. All hidden directories are siblings of
 * the destination, so that publishing is one rename:
 *
 * <pre>
 * .NAME.rondo-reserved/     exists while a job may write NAME; names that job, and until the publication has unpublished-ID
 * .NAME.rondo-claim-ID/     renamed to reserved, and back before it is deleted, so that reserved always names its job
 * .NAME.rondo-ID/attempts/  the attempts' private files
 * .NAME.rondo-ID/ready/     the chosen files and _SUCCESS; renamed to NAME
 * .NAME.rondo-ID/prepared/  on a cluster: shows that there was a ready, which may since have been published.
 *                           Moved into reserved as published-ID before _SUCCESS is emptied
 * .NAME.rondo-replacing-ID/ for a job that overwrites NAME: holds the replaced output as out/ until the end
 * .NAME.rondo-old-ID/       replacing or adding while it is deleted; or the replaced output, if replacing cannot take it
 * .NAME.rondo-adding-ID/    for a job that adds to NAME: holds it as out/ while files are moved in, and replaced files
 * .NAME.rondo-run-…/        the record and decision of a run without a cluster, beside its first output
 * </pre>
 *
 * ID is the submission's, which its client made unique. A job's number is not enough: two clusters, or two embedded
 * runs, may write to the same file system with the same numbers.
 *
 * <p>Like an output that is overwritten, one that is added to is renamed away first, so readers find it as it was, not at
 * all, or complete. Nothing is copied or linked, and nothing that others have put into it can be missed.
 *
 * <p>An output that is one file is reserved, prepared and cleaned in the same way; {@link FilePublication} publishes it.
 *
 * <p>Every step can be repeated after a crash at any point, since the state follows from the directories that are there:
 *
 * <pre>
 * directories present            state                    next step
 * none, or claim                 free                     reserve
 * reserved, attempts             tasks write              prepare; after an abort, clean
 * ready, without _SUCCESS        partly prepared          prepare; after an abort, clean
 * ready, with _SUCCESS           prepared                 publish after COMMIT; else prepare again, or clean
 * ready, replacing/out or old    old output set aside     publish: rename ready to NAME
 * ready, adding/out              being added to           publish: move the rest of ready in
 * adding/out, no ready           added to                 publish: rename out to NAME
 * attempts, no ready or out      published, if committed  clean; refuse if an earlier output has no successor
 * old/out, with this job's files set aside too late       clean: rename out to NAME
 * reserved or claim alone        nearly cleaned           clean
 * </pre>
 */
public final class ForeignOutput implements DirectoryOutput {
    /** The parent of a destination in the root directory: a scheme and perhaps a host. */
    private static final Pattern ROOT = Pattern.compile("[a-z]+:(//[^/]*)?");

    /** The names of a job's files, and of their checksums, as Rondo, Hadoop and Spark write them. */
    private static final Pattern PART = Pattern.compile("\\.?part-([a-z]-)?[0-9]{5,}.*");

    /** Lasting failures for which Java has no class of exception, in the words of the C library. */
    private static final Set<String> LASTING =
            Set.of("Not a directory", "Read-only file system", "Operation not permitted");

    /** Holds replaced files, which their own directories no longer protect. */
    static final String BIN = "/replaced";

    private static final String OWNER = "owner";

    /** Has room for the outputs of the largest submission. */
    private static final int MAX_OWNER_BYTES = 2 * JobSubmission.MAX_BYTES;

    private final OutputStorage storage;
    private final OutputTarget target;
    final String destination;
    private final Owner owner;
    private final boolean overwrite;
    private final Kept kept;
    private final boolean singleFile;
    private final boolean successList;
    private final String sibling;
    private final String reserved;
    private final String claim;
    private final String unpublished;
    private final String finished;
    final String hidden;
    private final String old;
    final String adding;
    private final String replacing;
    private final Guard guard;
    final PreparedDirectory prepared;
    private final OutputProtection protection;

    /**
     * The job that owns an output.
     *
     * @param submission unique among the jobs of all clusters
     * @param job the job's id in its cluster, for messages
     * @param run the URI at which a run without a cluster keeps its decision; else empty
     * @param claim empty without a cluster, and up to 0.5.0
     */
    public record Owner(String submission, String job, String run, Optional<ClusterClaim> claim) {
        public Owner(String submission, String job, String run) {
            this(submission, job, run, Optional.empty());
        }

        /** A job whose cluster keeps its decision. */
        public Owner(String submission, String job) {
            this(submission, job, "");
        }

        static Owner parse(String text) {
            int line = text.indexOf('\n');
            String names = line < 0 ? text : text.substring(0, line);
            String run = line < 0 ? "" : text.substring(line + 1);
            int space = names.indexOf(' ');
            String submission = space < 0 ? names : names.substring(0, space);
            String job = space < 0 ? "?" : names.substring(space + 1);
            return run.startsWith(ClusterClaim.PREFIX)
                    ? new Owner(submission, job, "", ClusterClaim.parse(run))
                    : new Owner(submission, job, run);
        }

        String text() {
            String second = claim.map(ClusterClaim::line).orElse(run);
            return submission + " " + job + (second.isEmpty() ? "" : "\n" + second);
        }
    }

    public ForeignOutput(OutputStorage storage, OutputTarget target, Owner owner) {
        String uri = target.uri();
        this.storage = storage;
        this.target = target;
        this.destination = uri.endsWith("/") ? uri.substring(0, uri.length() - 1) : uri;
        this.owner = owner;
        this.overwrite = target.overwrite();
        this.kept = target.kept();
        this.singleFile = target.singleFile();
        this.successList = target.successList();
        this.sibling = HiddenNames.beside(destination);
        this.reserved = sibling + HiddenNames.RESERVED;
        this.claim = sibling + "claim-" + owner.submission();
        this.unpublished = "/unpublished-" + owner.submission();
        this.finished = reserved + "/published-" + owner.submission();
        this.hidden = sibling + owner.submission();
        this.old = sibling + HiddenNames.OLD + owner.submission();
        this.adding = sibling + HiddenNames.ADDING + owner.submission();
        this.replacing = sibling + HiddenNames.REPLACING + owner.submission();
        this.guard = new Guard();
        this.prepared = new PreparedDirectory(storage, hidden, owner);
        this.protection = new OutputProtection(storage, destination);
    }

    @Override
    public String hiddenPrefix() {
        return sibling;
    }

    /** The URI of an attempt's private file with this name. */
    public String privateFile(AttemptId attempt, String name) {
        return attempts() + "/" + attempt.name() + "-" + name;
    }

    /** The URI of the directory for the files of attempts, which the reservation makes. */
    public String attempts() {
        return prepared.attempts();
    }

    /** The URI of the prepared output. */
    public String ready() {
        return prepared.uri();
    }

    /** Evidence: this job's name, read back from the reservation. */
    @Override
    public void reserve() throws IOException {
        makeParent();
        takeReservation();
        FaultPoint.OUTPUT_RESERVED.reached();
        Optional<Entry> present = storage.stat(destination);
        try {
            if (present.isEmpty() || mayAddTo(present.get()) || mayOverwrite(present.get())) {
                storage.requireRenamable(destination, reserved); // a link to nothing is in the way too
            }
            if (present.isPresent()) {
                requireUsable(present.get());
            }
        } catch (RondoException e) {
            guard.release();
            throw e;
        }
        protection.makeDirectory(hidden, attempts());
    }

    private void requireUsable(Entry present) throws IOException {
        if (mayAddTo(present)) {
            DirectoryMerge.requireMovable(storage, destination, reserved);
        } else if (!mayOverwrite(present)) {
            throw RondoException.user(
                    "output-exists",
                    "The output " + destination + " exists already and nothing in it was touched. "
                            + adviceOn(present));
        } else if (!singleFile && !looksLikeOutput()) {
            throw notWrittenByJob(destination);
        } else {
            protection.requireReplaceable(reserved);
        }
        protection.requireAnyRoom(kept);
    }

    static RondoException notWrittenByJob(String destination) {
        return RondoException.user(
                "output-exists",
                "The directory " + destination + " holds files that no job wrote: it has no _SUCCESS, and not"
                        + " only names like part-r-00000. So --overwrite does not replace it. Choose another"
                        + " output, or remove it yourself.");
    }

    private String adviceOn(Entry present) {
        if (present.directory() == singleFile) {
            return "It is a " + (singleFile ? "directory" : "file") + ": choose another, or remove it.";
        }
        return "Choose another, remove it, or give --overwrite.";
    }

    private boolean mayAddTo(Entry present) {
        return kept.any() && present.directory();
    }

    private boolean mayOverwrite(Entry present) {
        return overwrite && present.directory() != singleFile;
    }

    public void makeParent() throws IOException {
        String parent = destination.substring(0, destination.lastIndexOf('/'));
        if (!ROOT.matcher(parent).matches()) {
            makeBeside(parent);
        }
    }

    /** Makes a directory above or beside the destination, and refuses a place where no retry could make one. */
    public void makeBeside(String directory) throws IOException {
        try {
            storage.makeDirectories(directory);
        } catch (FileSystemException e) {
            if (e instanceof NoSuchFileException
                    || e instanceof FileAlreadyExistsException
                    || LASTING.contains(String.valueOf(e.getReason()))) {
                throw new RondoException(
                        ErrorKind.USER,
                        "output-unusable",
                        "The output " + destination + " cannot be written, since no directory can be made there"
                                + (e.getReason() == null ? "" : " (" + e.getReason() + ")")
                                + ". Choose another output.",
                        e);
            }
            throw e;
        }
    }

    /**
     * Whether a job wrote the directory: it has {@code _SUCCESS}, or nothing but files named as jobs name them.
     * Overwriting is final, and a mistyped path must not delete a home directory.
     */
    private boolean looksLikeOutput() throws IOException {
        return looksLikeOutput(storage.list(destination).stream()
                .filter(entry -> !HiddenNames.isLitter(storage, entry))
                .map(entry -> entry.uri().substring(entry.uri().lastIndexOf('/') + 1))
                .toList());
    }

    /** @param names of a directory's children */
    static boolean looksLikeOutput(List<String> names) {
        return names.contains(SuccessFile.NAME)
                || names.stream().allMatch(name -> PART.matcher(name).matches());
    }

    /**
     * Whether the files in a directory of an output without {@code _SUCCESS} may be replaced.
     *
     * @param path of the directory within the output
     */
    static boolean looksLikePartition(String path, List<String> files) {
        return path.contains("=") || looksLikeOutput(files);
    }

    private void takeReservation() throws IOException {
        guard.tryToReserve();
        Optional<Owner> holder = holder();
        if (!isOurs(holder)) {
            RondoException refusal = LostJobs.reservedBy(holder, destination);
            String whereabouts = holder.map(job -> lost(job).whereabouts()).orElse("");
            throw RondoException.user(refusal.code(), refusal.getMessage() + whereabouts);
        }
    }

    /** Where a job that overwrites has set the earlier output aside, if it has. */
    Optional<String> replaced() throws IOException {
        for (String aside : List.of(replacing + HiddenNames.SET_ASIDE, old)) {
            if (storage.stat(aside).isPresent()) {
                return Optional.of(aside);
            }
        }
        return Optional.empty();
    }

    private boolean isOurs(Optional<Owner> holder) {
        return holder.isPresent() && holder.get().submission().equals(owner.submission());
    }

    @Override
    public Optional<Owner> holder() throws IOException {
        Optional<Entry> entry = storage.stat(reserved + "/" + OWNER);
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        String text = new String(storage.readStart(entry.get(), MAX_OWNER_BYTES), StandardCharsets.UTF_8);
        return text.isEmpty() ? Optional.empty() : Optional.of(Owner.parse(text));
    }

    private void write(String uri, byte[] bytes) throws IOException {
        try (OutputFile file = storage.create(uri)) {
            file.write(bytes, 0, bytes.length);
        }
    }

    /**
     * Moves exactly these files into one directory, and adds _SUCCESS. Needs no receipt. Evidence: the number of files
     * there, and the length of each.
     */
    @Override
    public String prepare(List<PrivateFile> chosen, Map<String, Long> counters) throws IOException {

        if (published()
                || kept.any() && storage.stat(adding + HiddenNames.SET_ASIDE).isPresent()) {
            return "";
        }
        if (storage.stat(hidden).isEmpty() && !isOurs(holder())) {
            throw prepared.damaged("is gone, and so is the reservation"); // a late call must leave nothing behind
        }
        if (singleFile && chosen.size() != 1) {
            throw prepared.damaged("would have " + chosen.size() + " files in place of one");
        }
        protection.makeDirectory(hidden, ready());
        prepared.fill(chosen, counters);
        if (holder().flatMap(Owner::claim).isPresent()) {
            storage.makeDirectories(prepared.mark());
        }
        if (kept.any()) {
            storage.makeDirectories(adding + BIN);
            storage.makePrivate(adding + BIN);
            requireCanAdd();
        } else if (storage.stat(destination).filter(this::mayOverwrite).isPresent()) {
            protection.requireReplaceable(hidden);
            protection.requireRoomFor(ready());
            if (!singleFile && canChangeParent()) {
                storage.makeDirectories(replacing);
            }
        }
        FaultPoint.OUTPUT_READY.reached();
        return "";
    }

    private boolean canChangeParent() {
        try {
            return storage.obstacleToMoves(destination, hidden).isEmpty();
        } catch (IOException e) {
            return false; // as in a chroot, whose mounts are unknown
        }
    }

    /** Returns false if there is nothing to add to. */
    private boolean requireCanAdd() throws IOException {
        Optional<Entry> present = storage.stat(destination);
        if (present.isPresent() && !present.get().directory()) {
            throw Obstacle.unusable("The output " + destination + " is a file");
        } else if (present.isPresent()) {
            merge(destination).requirePossible();
        }
        return present.isPresent();
    }

    private DirectoryMerge merge(String into) throws IOException {
        return new DirectoryMerge(storage, kept, owner.submission(), ready(), into);
    }

    private boolean published() throws IOException {
        return singleFile ? file().isDone() : storage.stat(ready()).isEmpty() && containsOurs();
    }

    private FilePublication file() {
        return new FilePublication(storage, prepared, destination, this::mayOverwrite);
    }

    /** Whether this job published the destination, according to its _SUCCESS. */
    boolean containsOurs() throws IOException {
        return containsOurs(destination);
    }

    boolean containsOurs(String directory) throws IOException {
        Optional<Entry> entry = storage.stat(directory + "/" + SuccessFile.NAME);
        return entry.isPresent()
                && SuccessFile.isOf(owner.submission(), PreparedDirectory.readStart(storage, entry.get()));
    }

    @Override
    public void publish(String receipt) throws IOException {
        publish();
    }

    /**
     * Publishes the output with one rename. The prepared directory is there until then, so if it is gone, an earlier
     * run has renamed it, and the output may have been moved or deleted since.
     *
     * <p>Evidence: before the old output is touched, the prepared one has all that its _SUCCESS lists; afterwards, that
     * _SUCCESS is read back from the destination. The old files are only set aside, and deleted by {@link #clean}.
     */
    @Override
    public void publish() throws IOException {
        if (singleFile) {
            file().run();
            return;
        }
        if (kept.any() && add()) {
            return;
        }
        if (storage.stat(ready()).isEmpty()) {
            requirePublished();
            return;
        }
        prepared.requireWhole(this::preparedFile);
        if (overwrite) {
            setOldAside();
        }
        FaultPoint.OUTPUT_PUBLISHING.reached();
        beginPublication();
        try {
            storage.move(ready(), destination);
        } catch (FileAlreadyExistsException e) {
            throw prepared.blockedAt(destination, e);
        }
        requireInPlace();
        FaultPoint.OUTPUT_PUBLISHED.reached();
    }

    /** From here on, a prepared directory that is gone may have been published. */
    private void beginPublication() throws IOException {
        try {
            storage.deleteTree(reserved + unpublished);
            storage.syncDirectory(reserved);
        } catch (NoSuchFileException | AccessDeniedException e) {
            // The call is late, or another user's. What was decided must be published all the same.
        }
    }

    /** Leaves the destination free, and the prepared directory with the protection of the old one. */
    private void setOldAside() throws IOException {
        boolean sheltered = storage.stat(replacing).isPresent();
        Optional<String> replaced = replaced();
        Optional<Entry> present = storage.stat(destination);
        if (storage.stat(ready()).isEmpty()) {
            throw new NoSuchFileException(ready()); // another call has just published what is present
        } else if (replaced.isPresent()) {
            protection.passOn(replaced.get(), ready());
        } else if (present.isPresent()) {
            if (!mayOverwrite(present.get()) || !looksLikeOutput()) { // it has changed since the reservation
                throw prepared.blockedAt(destination, null);
            }
            protection.passOn(destination, ready());
            if (sheltered && moveIntoReplacing()) {
                return;
            }
            storage.move(destination, old);
            if (storage.stat(attempts()).isEmpty() && storage.stat(ready()).isEmpty()) {
                storage.move(old, destination); // this call came after the cleaning, and has taken a newer output
                throw new NoSuchFileException(ready());
            }
        }
    }

    /**
     * Fails in a late call, since the place is taken until the cleaning removes its parent. Returns false if this user
     * lacks a right: a directory must be writable to get another parent.
     */
    private boolean moveIntoReplacing() throws IOException {
        try {
            storage.move(destination, replacing + HiddenNames.SET_ASIDE);
            return true;
        } catch (AccessDeniedException e) {
            return false;
        }
    }

    /**
     * The prepared directory is gone: renamed by an earlier call, or deleted by somebody. Without this job's _SUCCESS at
     * the destination, it counts as renamed and since moved away only if its publication has begun, and no earlier
     * output is at stake.
     */
    private void requirePublished() throws IOException {
        if (hasPublished()) {
            return;
        }
        Optional<String> replaced = replaced();
        if (!kept.any() && replaced.isPresent()) {
            throw prepared.damaged(
                    "is gone, and is not at the destination. If it has been moved from there, put it back."
                            + " The earlier output is in " + LocalStorage.readable(replaced.get())
                            + ". To go on without the new one, move the earlier one to a place of your own");
        }
        if (storage.stat(reserved + unpublished).isPresent()) {
            throw prepared.damaged("was deleted before it could be published");
        }
        boolean ofAnotherJob = (overwrite || kept.any())
                && storage.stat(destination + "/" + SuccessFile.NAME).isPresent();
        if (storage.stat(attempts()).isEmpty()) {
            throw new NoSuchFileException(ready()); // a late run must not move what is at the destination now
        } else if (ofAnotherJob && !containsOurs()) { // a late call may have set it aside for a moment
            throw prepared.damaged("is gone, and the destination holds the output of another job");
        }
    }

    /** Looks where the file is moved from before where it is moved to, since a late call may be moving it. */
    Optional<Entry> preparedFile(String path) throws IOException {
        Optional<Entry> file = storage.stat(storage.resolve(ready(), path));
        if (file.isEmpty() && kept.any()) {
            file = storage.stat(storage.resolve(adding + HiddenNames.SET_ASIDE, path));
        }
        if (file.isEmpty() && published()) {
            throw new NoSuchFileException(ready()); // another call has just published it
        }
        return file;
    }

    private void requireInPlace() throws IOException {
        if (!containsOurs()) {
            throw new IOException("the job's " + SuccessFile.NAME + " is not in " + destination + " after its rename");
        }
    }

    /**
     * Returns false if this was done before, or if there is no directory to add to. Evidence: no prepared file is left
     * over, and the destination is there again.
     */
    private boolean add() throws IOException {
        String opened = adding + HiddenNames.SET_ASIDE;
        try {
            if (storage.stat(opened).isEmpty()) {
                if (storage.stat(ready()).isEmpty() || !requireCanAdd()) {
                    return false;
                }
                prepared.requireWhole(this::preparedFile);
                if (kept == Kept.OTHER_PARTITIONS) {
                    protection.passOnToPartitions(ready());
                }
                storage.move(destination, opened);
            } else {
                prepared.requireWhole(this::preparedFile);
            }
            FaultPoint.OUTPUT_PUBLISHING.reached();
            beginPublication();
            if (storage.stat(ready()).isPresent()) {
                // An earlier release has prepared no bin.
                merge(opened).run(storage.stat(adding + BIN).isPresent() ? adding + BIN : adding);
                if (prepared.countFiles() > 0) {
                    throw new IOException("files are left in " + ready() + " after their renames");
                }
                storage.move(ready(), adding + "/" + UUID.randomUUID());
            }
        } catch (RondoException e) {
            throw e.kind() == ErrorKind.USER ? Obstacle.afterCommit(e) : e;
        }
        putBack(opened);
        FaultPoint.OUTPUT_PUBLISHED.reached();
        return true;
    }

    void putBack(String opened) throws IOException {
        if (storage.stat(opened).isPresent()) {
            storage.deleteIfEmpty(destination); // as after mkdir -p in the script that repeats a dead run
        }
        try {
            storage.move(opened, destination);
        } catch (FileAlreadyExistsException e) {
            throw Obstacle.blocking(
                    Obstacle.UNPUBLISHED + "All its files, old and new, lie in " + opened
                            + ", but something has taken its place at " + destination,
                    e);
        }
        if (storage.stat(destination).isEmpty()) {
            throw new IOException(destination + " is not there after its rename from " + opened);
        }
    }

    private LostDirectory lost(Owner job) {
        return new LostDirectory(storage, target, job);
    }

    @Override
    public Progress progress() throws IOException {
        return lost(owner).progress();
    }

    @Override
    public boolean freeIfOnlyReserved() throws IOException {
        return lost(owner).freeIfOnlyReserved();
    }

    @Override
    public void abandon() throws IOException {
        lost(owner).abandon();
    }

    void endAdding() throws IOException {
        guard.endSettingAside(adding, old);
    }

    /** Evidence: a directory can be removed only when it is empty, and the reservation goes last. */
    @Override
    public void clean() throws IOException {
        if (kept.any()) {
            guard.endSettingAside(adding, old);
        }
        storage.deleteTree(attempts()); // first, since that tells a late publication that there is nothing to do
        if (!kept.any()) {
            guard.endSettingAside(replacing, old);
        }
        if (!successList) {
            emptySuccess();
        }
        storage.deleteTree(hidden);
        FaultPoint.OUTPUT_CLEANING.reached();
        guard.release();
        FaultPoint.OUTPUT_CLEANED.reached();
    }

    /**
     * Readers take every byte in the directory for a row. The empty file is made in the job's hidden directory, so that a
     * late call cannot touch the output of a later job.
     */
    private void emptySuccess() throws IOException {
        String success = destination + "/" + SuccessFile.NAME;
        Optional<Entry> entry =
                storage.stat(hidden).isPresent() && !singleFile ? storage.stat(success) : Optional.empty();
        String start =
                entry.isEmpty() || entry.get().directory() ? "" : PreparedDirectory.readStart(storage, entry.get());
        if (SuccessFile.isOf(owner.submission(), start) && !needsList(start)) {
            keepEvidenceOfCommit();
            String empty = hidden + "/" + SuccessFile.NAME;
            storage.deleteTree(empty);
            write(empty, new byte[0]);
            storage.protection().copy(success, empty);
            // What is deleted must not return after a power cut, when the marker no longer tells whose output this is.
            storage.syncDirectory(hidden);
            storage.syncDirectory(destination.substring(0, destination.lastIndexOf('/') + 1));
            storage.replace(empty, success);
        }
    }

    /** If a cluster loses the job before the reservation is gone, whoever settles it must still see that it has committed. */
    private void keepEvidenceOfCommit() throws IOException {
        try {
            if (storage.stat(prepared.mark()).isPresent()) {
                storage.move(prepared.mark(), finished);
            }
        } catch (NoSuchFileException | FileAlreadyExistsException | AccessDeniedException e) {
            // The call is late, or another user's. The cleaning must end all the same.
        }
    }

    /** Whether the destination has this job's output, or had it when the cleaning emptied its _SUCCESS. */
    boolean hasPublished() throws IOException {
        return containsOurs() || storage.stat(finished).isPresent();
    }

    private static boolean needsList(String success) {
        return ListedFiles.in(success.getBytes(StandardCharsets.UTF_8)).orElse(Map.of()).keySet().stream()
                .anyMatch(SuccessFile::needsList);
    }

    private final class Guard extends OutputGuard<String> {
        Guard() {
            super(reserved, claim);
        }

        @Override
        protected boolean exists(String directory) throws IOException {
            return storage.stat(directory).isPresent();
        }

        @Override
        protected void move(String from, String to) throws IOException {
            storage.move(from, to);
        }

        @Override
        protected void delete(String directory) throws IOException {
            storage.deleteTree(directory);
        }

        @Override
        protected void writeClaim() throws IOException {
            storage.deleteTree(claim);
            makeBeside(claim);
            if (!singleFile) {
                write(claim + unpublished, new byte[0]);
            }
            write(claim + "/" + OWNER, owner.text().getBytes(StandardCharsets.UTF_8));
        }

        @Override
        protected boolean isReservedForJob() throws IOException {
            return isOurs(holder());
        }

        @Override
        protected void putBackFrom(String shelter) throws IOException {
            String aside = shelter + HiddenNames.SET_ASIDE;
            if (kept.any() ? exists(aside) : isNewOutput(aside)) {
                putBack(aside);
            } else if (isNewOutput(shelter)) {
                putBack(shelter);
            }
        }

        private boolean isNewOutput(String aside) throws IOException {
            return overwrite && exists(aside) && !exists(destination) && containsOurs(aside);
        }
    }
}
