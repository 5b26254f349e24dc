package io.rondo.mapreduce.commit;

import io.rondo.api.io.Committer;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.mapreduce.job.StagedJob;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.fs.Path;

/**
 * The steps of a {@link FormatSink}. No client has staged its job, so the reservation makes the {@link Notes} beside the
 * output, and the cleaning removes them. The evidence for each step is that of the {@link OutputSteps}.
 */
final class FormatSteps implements Committer {
    private static final long FIRST_CALL = 1;

    private final StagedJob staged;
    private final Path destination;
    private final String job;
    private final long call;
    private final Directories files;
    private final Notes notes;
    /** Stays if a reservation may still be under way. Without the notes, that would take itself for a new job's. */
    private final Path endMark;

    FormatSteps(StagedJob staged, Path destination, String job, long call) throws IOException {
        this.staged = staged;
        this.destination = destination;
        this.job = job;
        this.call = call;
        this.files = new Directories(destination, staged.conf());
        this.notes = new Notes(staged, staged.conf());
        this.endMark = staged.directory().suffix("-ended");
    }

    private OutputSteps steps() throws IOException {
        return new OutputSteps(staged, CommitPlan.read(staged), job);
    }

    @Override
    public void reserve() throws Exception {
        LocalOutputs.refuseForTaskUser(staged.conf());
        Closeable leaving = this::leaveReservation;
        try (leaving) {
            CommitPlan plan = CommitPlan.of(staged);
            if (files.exists(endMark)) {
                throw new ConnectorRefusal("The job is over.");
            } else if (call > FIRST_CALL) {
                notes.add(Notes.REPEATED);
            }
            new OutputSteps(staged, plan, job).reserve();
        }
    }

    private void leaveReservation() throws IOException {
        if (notes.has(Notes.PLAN)) {
            notes.add(Notes.RETURNED);
        }
        if (files.exists(endMark)
                && !notes.has(Notes.CHECKED)) { // it has made the notes again, and no cleaning follows
            remove(Optional.empty());
        }
    }

    @Override
    public String prepare(List<String> written) throws Exception {
        return steps().prepare(written);
    }

    @Override
    public void publish(String prepared) throws IOException {
        if (notes.has(Notes.PLAN) || (!prepared.isEmpty() && !files.exists(destination))) {
            steps().publish(prepared);
        } else if (!prepared.isEmpty() && !CommitPlan.isInBucket(destination)) {
            OutputHold.of(destination, job, staged.conf())
                    .publish(prepared); // missing notes do not show that it was done
        }
    }

    @Override
    public void clean(Optional<String> published) throws IOException {
        if (notes.has(Notes.REPEATED) || (published.isEmpty() && !notes.has(Notes.RETURNED))) {
            markEnd();
        }
        remove(published);
    }

    private void markEnd() throws IOException {
        try {
            files.make(endMark.getParent());
            files.createFirst(endMark);
        } catch (IOException e) {
            if (notes.has(Notes.PLAN)) { // otherwise the reservation has failed for the same reason
                throw e;
            }
        }
    }

    private void remove(Optional<String> published) throws IOException {
        if (notes.has(Notes.PLAN)) {
            steps().clean(published);
        }
        files.delete(staged.directory());
    }
}
