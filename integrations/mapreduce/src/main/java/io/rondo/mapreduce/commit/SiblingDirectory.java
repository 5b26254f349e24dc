package io.rondo.mapreduce.commit;

import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.OutputGuard;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.security.AccessControlException;

/**
 * An output on a file system with renames. The job works in a sibling, so that code which looks at the parent of its
 * output finds the real one.
 *
 * <pre>
 * .NAME.rondo-reserved/owner    names the job that may write NAME, as for any job of Rondo
 * .NAME.rondo-JOB-work/         the committer's output directory, to which tasks are {@link Redirect redirected}
 *     _temporary/N/TASK/        what attempt number N has handed over
 * .NAME.rondo-JOB/open/         takes the work directory as ready/, after commitJob, and is then renamed to closed/
 * .NAME.rondo-JOB/closed/ready/ renamed to NAME
 * .NAME.rondo-JOB/closed/adding/ the same, while its files are moved into a NAME that cannot be set aside
 * .NAME.rondo-JOB/aside/        a NAME that existed, while the files are moved into it
 * .NAME.rondo-JOB-list/files    the paths and lengths of the files in ready/
 * </pre>
 *
 * A late attempt or call can always make the work directory again. It cannot make the parents of {@code ready} and
 * {@code aside}, so their renaming shuts it out.
 */
final class SiblingDirectory implements OutputHold {
    private static final String READY = "ready";
    private static final String ADDING = "adding";
    private static final String ASIDE = "aside";
    private static final String OWNER = "owner";

    private final Directories files;
    private final Path destination;
    private final String job;
    private final Path reserved;
    private final Path claim;
    private final Path work;
    private final Path temporary;
    private final Path control;
    private final Path open;
    private final Path closed;
    private final Path list;

    /**
     * The receipt of prepare. One that an earlier release has stored has only the first word.
     *
     * @param alone whether the destination had no output, so that any which is there later is somebody else's
     * @param sample the path within the output of one prepared file, which has this length; empty if there is none
     */
    private record Prepared(boolean alone, long length, String sample) {
        static Prepared parse(String receipt) {
            String[] words = receipt.split(" ", 4);
            return words.length == 1
                    ? new Prepared(false, 0, "")
                    : new Prepared(Boolean.parseBoolean(words[1]), Long.parseLong(words[2]), words[3]);
        }

        String receipt() {
            return READY + " " + alone + " " + length + " " + sample;
        }
    }

    SiblingDirectory(Path destination, String job, Configuration conf) throws IOException {
        this.files = new Directories(destination, conf);
        this.destination = destination;
        this.job = job;
        this.reserved = sibling(HiddenNames.RESERVED);
        String brief = OutputHold.brief(job).toString();
        this.claim = sibling("claim-" + brief);
        this.work = sibling(brief + "-work");
        this.temporary = new Path(work, FileOutputCommitter.PENDING_DIR_NAME);
        this.control = sibling(brief);
        this.open = new Path(control, "open");
        this.closed = new Path(control, "closed");
        this.list = new Path(sibling(brief + "-list"), "files");
    }

    private Path sibling(String suffix) {
        return Directories.child(destination.getParent(), HiddenNames.beside(destination.getName()) + suffix);
    }

    /** Evidence: the reservation is read back, and names this job. */
    @Override
    public void claim(JobID id) throws IOException {
        new Guard(OutputHold.claimOf(job, id)).tryToReserve();
        Optional<byte[]> holder = files.read(new Path(reserved, OWNER));
        if (!OutputHold.isClaimOf(job, holder)) {
            throw OutputHold.taken(destination, holder);
        }
    }

    @Override
    public void open() throws IOException {
        if (!files.exists(closed)) {
            files.requireAnyRoom(destination);
            files.make(open);
            files.makeLike(destination, work);
            requireOpen();
        }
    }

    @Override
    public Path work() {
        return work;
    }

    @Override
    public HiddenAttempt begin(JobConf conf, TaskAttemptID attempt, CommitPlan plan) throws IOException {
        requireOpen();
        conf.set(FileOutputFormat.OUTDIR, work.toString());
        int number = plan.isolatesAttempts() ? attempt.getId() + 1 : 0;
        if (plan.isolatesAttempts()) { // commitTask then renames the files to a directory of this attempt alone
            conf.setInt(FileOutputCommitter.FILEOUTPUTCOMMITTER_ALGORITHM_VERSION, 1);
            conf.setInt(MRJobConfig.APPLICATION_ATTEMPT_ID, number);
        }
        return new HiddenAttempt() {
            private boolean hasFiles;

            @Override
            public void written() throws IOException {
                requireOpen();
                Path own = FileOutputCommitter.getTaskAttemptPath(Committers.context(conf, attempt), work);
                Path stray = FileOutputCommitter.getTaskAttemptPath(Committers.context(conf, attempt), destination);
                if (files.exists(stray)) { // written past the Redirect, to a work path made from the real directory
                    files.make(own);
                    files.merge(stray, own);
                    removeEmpty(stray);
                }
                hasFiles |= files.exists(own);
                files.syncTree(own);
            }

            @Override
            public String handOver(Runnable progress) throws IOException {
                String receipt = number + "/" + attempt.getTaskID();
                if (plan.isolatesAttempts() && files.exists(new Path(temporary, receipt))) {
                    return receipt;
                } else if (plan.isolatesAttempts() && hasFiles) {
                    throw new IOException("The files of a task, in " + new Path(temporary, receipt) + ", are gone.");
                }
                requireOpen(); // Hadoop also skips commitTask if the directory is out of reach
                return "";
            }

            @Override
            public void close() throws IOException {
                if (!files.exists(open)) {
                    files.delete(work);
                }
            }
        };
    }

    /** Removes a directory without files, and its ancestors within the destination for as long as they are empty. */
    private void removeEmpty(Path directory) throws IOException {
        files.delete(directory);
        Path above = directory.getParent();
        while (above.depth() > destination.depth() && files.deleteIfEmpty(above)) {
            above = above.getParent();
        }
    }

    private void requireOpen() throws IOException {
        if (!files.exists(open)) {
            throw new IOException(open + " is not there. Either the job is over, or this machine does not see the"
                    + " directory of the output " + destination + " as the others do.");
        }
    }

    /** Evidence: each chosen attempt's directory is found, no file is left in it, and the whole is found as ready. */
    @Override
    public String prepare(List<String> written, JobConf conf, CommitPlan plan, Notes notes, JobCommitter committer)
            throws Exception {
        if (!files.exists(closed)) {
            if (!files.exists(new Path(open, READY))) {
                requireOpen();
                if (!notes.has(Notes.COMMITTED)) {
                    gather(written, conf, plan, notes);
                    committer.commit();
                }
                // In the order in which another call would move them.
                if (plan.hasOwnJobSteps()
                        && !files.exists(work)
                        && !files.exists(new Path(open, READY))
                        && files.exists(open)) {
                    return ""; // commitJob has moved or deleted its directory
                }
                files.move(work, new Path(open, READY));
            }
            files.move(open, closed);
        }
        Path ready = new Path(closed, READY);
        if (!files.exists(ready)) {
            throw new IOException("The job's files, in " + ready + ", are gone.");
        }
        files.delete(new Path(ready, FileOutputCommitter.PENDING_DIR_NAME)); // of attempts that still ran
        files.syncTree(ready);
        if (files.isFile(destination)) {
            throw new ConnectorRefusal("The output " + destination + " is a file. Choose another, or remove it.");
        }
        files.requireRoomToMerge(ready, destination);
        writeList(ready);
        boolean alone = otherOutput().isEmpty();
        Optional<Path> sample = files.anyFile(ready);
        if (sample.isEmpty()) {
            return new Prepared(alone, 0, "").receipt();
        }
        String within =
                sample.get().toUri().getPath().substring(ready.toUri().getPath().length() + 1);
        return new Prepared(alone, files.length(sample.get()).orElse(0), within).receipt();
    }

    /** A late call may find some of the files published, and then finds the list too. */
    private void writeList(Path ready) throws IOException {
        Properties lengths = new Properties();
        files.lengths(ready).forEach((file, length) -> lengths.setProperty(file, length.toString()));
        if (!files.exists(list)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            lengths.store(bytes, null);
            files.makeLike(destination, list.getParent());
            files.write(list, bytes.toByteArray());
        }
    }

    @Override
    public Optional<Path> otherOutput() throws IOException {
        Optional<Path> file = files.outputFileIn(destination);
        return file.isPresent() ? file : files.clash(new Path(closed, READY), destination);
    }

    /** Puts the chosen attempts' files where {@code commitTask} would have put them, and as far as is safe beyond. */
    private void gather(List<String> written, JobConf conf, CommitPlan plan, Notes notes) throws IOException {
        Path committed = new Path(temporary, "0");
        if (!notes.has(Notes.GATHERED)) {
            boolean first = conf.getInt(FileOutputCommitter.FILEOUTPUTCOMMITTER_ALGORITHM_VERSION, 2) == 1;
            boolean committerMerges = first && plan.hasOwnJobSteps();
            for (String receipt : written) {
                Path task = new Path(temporary, receipt);
                if (!files.exists(task)) {
                    throw new IOException("The files of a task, in " + task + ", are gone.");
                }
                Path target = committerMerges ? new Path(committed, task.getName()) : work;
                files.make(target);
                files.merge(task, target);
            }
            if (first && !committerMerges) { // Hadoop's own merge loses files if two run at once
                for (Directories.Child task : files.list(committed)) {
                    if (task.path().getName().startsWith("task_")) {
                        files.merge(task.path(), work);
                    }
                }
            }
            notes.add(Notes.GATHERED);
        }
        if (files.exists(work)) {
            files.make(committed); // an interrupted commitJob may have deleted it
        } else {
            throw new IOException("The job's files, in " + work + ", are gone.");
        }
    }

    /**
     * Evidence: each listed file is found before anything is moved. Afterwards no prepared file is left, the destination
     * is there, and it has the sample. An old file goes only by the rename of a new one to its name.
     */
    @Override
    public void publish(String receipt) throws IOException {
        Prepared prepared = Prepared.parse(receipt);
        Path ready = new Path(closed, READY);
        Path adding = new Path(closed, ADDING);
        Path aside = new Path(control, ASIDE);
        if (!receipt.equals(READY)) { // which has no list
            requireWhole(ready, adding, aside);
        }
        if (!files.exists(aside) && files.exists(ready)) {
            if (files.isFile(destination)) {
                throw new IOException("A file has taken the place of " + destination + ". Move that away.");
            }
            if (prepared.alone) {
                refuse(otherOutput());
            }
            if (!files.exists(destination)) {
                files.move(ready, destination);
            } else if (holdsAnotherJob(destination)) {
                files.move(ready, adding);
            } else {
                files.move(destination, aside);
            }
        }
        if (files.exists(adding)) {
            files.merge(adding, destination);
            files.delete(adding);
        }
        if (files.exists(aside)) {
            files.merge(ready, aside);
            files.delete(ready);
            putBack(aside);
        }
        if (files.exists(ready)) {
            throw new IOException(ready + " is still there after it was renamed to " + destination + ".");
        } else if (!files.exists(destination) || !hasSample(prepared)) {
            throw new FileNotFoundException(
                    "The job's files are gone: they are neither in " + ready + " nor in " + destination + ".");
        }
    }

    /** Looks for the files in the order in which another call would move them. */
    private void requireWhole(Path ready, Path adding, Path aside) throws IOException {
        Optional<byte[]> stored = files.read(list);
        Properties listed = new Properties();
        listed.load(new ByteArrayInputStream(stored.orElse(new byte[0])));
        Set<String> lost = new TreeSet<>(listed.stringPropertyNames());
        removeFound(lost, listed, ready);
        boolean begun = files.exists(aside) || !files.exists(ready);
        if (begun) {
            for (Path directory : List.of(adding, aside, destination)) {
                removeFound(lost, listed, directory);
            }
        }
        if (stored.isPresent() && lost.isEmpty()) {
            return;
        }
        String damage = (stored.isEmpty() ? list : lost.iterator().next()) + " is gone or cut short";
        if (!begun) {
            throw new FileNotFoundException(
                    "The job's hidden file " + damage + ", so " + destination + " is left as it was.");
        } else if (files.exists(adding) || files.exists(aside)) {
            Path old = files.exists(aside) ? aside : destination;
            throw new IOException("The job's hidden file " + damage + ", and others may have joined the old output, in "
                    + old + ". To give the job up and keep those files, run bin/rondo recover --give-up " + job + " "
                    + ShellWords.path(destination.toString()) + ".");
        }
    }

    /** A file may have grown, if an attempt that was not chosen still had it open. */
    private void removeFound(Set<String> lost, Properties listed, Path directory) throws IOException {
        for (Iterator<String> each = lost.iterator(); each.hasNext(); ) {
            String file = each.next();
            if (files.length(Directories.child(directory, file)).orElse(-1)
                    >= Long.parseLong(listed.getProperty(file))) {
                each.remove();
            }
        }
    }

    private boolean hasSample(Prepared prepared) throws IOException {
        return prepared.sample.isEmpty()
                || files.length(Directories.child(destination, prepared.sample))
                        .equals(OptionalLong.of(prepared.length));
    }

    private void refuse(Optional<Path> other) throws IOException {
        if (other.isPresent()) {
            throw new IOException(other.get() + " has appeared where the job's output belongs, which waits in "
                    + control + ". Move " + destination + " away.");
        }
    }

    /** Such a job would lose its files if the directory were renamed. */
    private boolean holdsAnotherJob(Path directory) throws IOException {
        for (Directories.Child child : files.list(directory)) {
            String name = child.path().getName();
            try {
                if ((name.startsWith(".") && name.endsWith(HiddenNames.RESERVED))
                        || (child.directory() && !files.isLink(child.path()) && holdsAnotherJob(child.path()))) {
                    return true;
                }
            } catch (AccessDeniedException | AccessControlException e) {
                return true; // it may, and a publication must not fail for ever
            }
        }
        return false;
    }

    private void putBack(Path aside) throws IOException {
        // The program of a dead run may have been started again, and have made the directory without its protection.
        if (files.exists(destination)
                && files.exists(aside)
                && !files.isFile(destination)
                && files.list(destination).isEmpty()) {
            files.deleteIfEmpty(destination);
        }
        if (files.exists(destination)) {
            refuse(files.clash(aside, destination));
            files.makeLike(aside, destination);
            files.merge(aside, destination);
            files.delete(aside);
        } else {
            files.move(aside, destination);
        }
    }

    /** Evidence: each directory is looked for after its deletion. One that was set aside is put back first. */
    @Override
    public void clean() throws IOException {
        Guard guard = new Guard(new byte[0]);
        guard.endSettingAside(control, control.suffix("-ended"));
        files.delete(list.getParent());
        files.delete(work);
        guard.release();
    }

    private final class Guard extends OutputGuard<Path> {
        private final byte[] owner;

        /** @param owner the text of a claim, if one is to be written */
        Guard(byte[] owner) {
            super(reserved, claim);
            this.owner = owner;
        }

        @Override
        protected boolean exists(Path directory) throws IOException {
            return files.exists(directory);
        }

        @Override
        protected void move(Path from, Path to) throws IOException {
            files.move(from, to);
        }

        @Override
        protected void delete(Path directory) throws IOException {
            files.delete(directory);
        }

        @Override
        protected void writeClaim() throws IOException {
            files.make(claim);
            files.write(new Path(claim, OWNER), owner);
        }

        @Override
        protected boolean isReservedForJob() throws IOException {
            return OutputHold.isClaimOf(job, files.read(new Path(reserved, OWNER)));
        }

        @Override
        protected void putBackFrom(Path shelter) throws IOException {
            if (exists(new Path(shelter, ASIDE))) {
                putBack(new Path(shelter, ASIDE));
            }
        }
    }
}
