package io.rondo.mapreduce.commit;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.dfs.hadoop.JobFileSystems;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.executed.connector.OutputLost;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.fs.Path;

/**
 * Stands for a job that died without a cluster, whose staged files went with it. It is never run: a recovery defines it
 * for its sink, which publishes and cleans without the job's code. The argument is the name of that job's sink.
 */
public final class DeadJobProgram implements Program {
    @Override
    public void define(Plan plan, Args args) {
        String name = args.get(0);
        plan.read(Range.of(0, 1)).write(new Sink<Long, Void>() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public SinkWriter<Long, Void> open(Attempt attempt) {
                throw new IllegalPlan("This program only serves recoveries.");
            }

            @Override
            public Committer committer(String job, long call) throws IOException {
                // The store of an embedded engine has ended with it.
                boolean kept = !name.equals(HadoopOutput.WITHOUT_DIRECTORY) && !StoreUri.isInStore(name);
                return new Ending(
                        kept
                                ? Optional.of(OutputHold.of(new Path(name), job, JobFileSystems.ofSite()))
                                : Optional.empty());
            }
        });
    }

    /** The last two steps of another job than that of the sink. */
    record Ending(Optional<OutputHold> place) implements Committer {
        @Override
        public void reserve() {
            throw new ConnectorRefusal("The job is over.");
        }

        @Override
        public String prepare(List<String> written) {
            throw new ConnectorRefusal("The job is over.");
        }

        /** A step that fails is repeated for ever, and must not be if somebody has removed the files. */
        @Override
        public void publish(String prepared) throws IOException {
            try {
                if (place.isPresent() && !prepared.isEmpty()) {
                    place.get().publish(prepared);
                }
            } catch (FileNotFoundException e) {
                throw new OutputLost(e);
            }
        }

        @Override
        public void clean(Optional<String> published) throws IOException {
            if (place.isPresent()) {
                place.get().clean();
            }
        }
    }
}
