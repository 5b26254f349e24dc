package io.rondo.mapreduce.commit;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.jobmaster.client.submit.HadoopConnector;
import io.rondo.mapreduce.job.StagedJob;
import java.io.IOException;
import org.apache.hadoop.fs.Path;

/**
 * The output of a Hadoop job, as a sink of the program that runs it. Hadoop's format writes the records; the sink gets
 * only the {@link AttemptCommit} of each attempt.
 */
public final class HadoopOutput implements Sink<Object, Object>, HadoopConnector {
    /** The name by which a plan must have this output. */
    public static final String NAME = "hadoop";

    static final String WITHOUT_DIRECTORY = "the output of Hadoop's committer";

    private final StagedJob job;
    private final CommitPlan plan;

    public HadoopOutput(StagedJob job) {
        this.job = job;
        this.plan = CommitPlan.of(job);
    }

    /** Whether two attempts of a task may run at once. */
    public boolean allowsSpeculation() {
        return plan.allowsSpeculation();
    }

    /** A recovery finds the sinks of dead runs by their names, so a name says nothing of the job. */
    @Override
    public String name() {
        return plan.destination().map(Path::toString).orElse(WITHOUT_DIRECTORY);
    }

    @Override
    public SinkWriter<Object, Object> open(Attempt attempt) {
        return new SinkWriter<>() {
            private AttemptCommit commit;

            @Override
            public void write(Object key, Object value) throws IOException {
                commit = (AttemptCommit) value;
                commit.bind(plan, attempt.job());
            }

            @Override
            public String prepare() {
                return commit == null ? "" : commit.receipt();
            }

            @Override
            public void close() throws IOException {
                if (commit != null) {
                    commit.close();
                }
            }
        };
    }

    @Override
    public Committer committer(String name, long call) throws IOException {
        return new OutputSteps(job, plan, name);
    }
}
