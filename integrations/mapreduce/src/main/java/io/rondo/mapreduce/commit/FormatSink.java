package io.rondo.mapreduce.commit;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Origin;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.mapreduce.format.FormatSetup;
import io.rondo.mapreduce.job.StagedJob;
import io.rondo.mapreduce.writable.PlainType;
import io.rondo.plan.io.PathConnector;
import io.rondo.plan.storage.HiddenNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.JobID;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.OutputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.slf4j.LoggerFactory;

/**
 * An output format of either API as a sink of a Rondo program. It is committed as the output of a Hadoop job is. No
 * client has staged that job, so its {@link Notes} lie beside the output from the reservation to the cleaning.
 */
public final class FormatSink<K, V> implements Sink<K, V>, PathConnector {
    private static final long FIRST_CALL = 1;

    private final FormatSetup setup;
    private final boolean newApi;
    private final Class<K> keyType;
    private final Class<V> valueType;

    public FormatSink(FormatSetup setup, Class<K> keyType, Class<V> valueType) {
        this.setup = setup;
        this.newApi = setup.hasNewApi(OutputFormat.class, org.apache.hadoop.mapred.OutputFormat.class);
        this.keyType = keyType;
        this.valueType = valueType;
        if (setup.path().isEmpty() || setup.hadoopPath().isRoot()) {
            throw new IllegalPlan("saveAsHadoopFile needs a directory, beside which it keeps the state of its commit.");
        }
    }

    @Override
    public String name() {
        return setup.hadoopPath().toString();
    }

    @Override
    public String path() {
        return setup.path();
    }

    /** Whether the committer keeps attempts apart is not known before it is made. */
    @Override
    public boolean allowsSpeculation() {
        return false;
    }

    private StagedJob staged(String job) {
        JobConf conf = setup.conf();
        Path destination = setup.hadoopPath();
        conf.set(FileOutputFormat.OUTDIR, destination.toString());
        conf.set(
                newApi ? MRJobConfig.OUTPUT_FORMAT_CLASS_ATTR : "mapred.output.format.class",
                setup.format().getName());
        conf.setUseNewMapper(newApi);
        conf.setUseNewReducer(newApi);
        conf.setOutputKeyClass(stored(keyType));
        conf.setOutputValueClass(stored(valueType));
        UUID brief = UUID.nameUUIDFromBytes(job.getBytes(StandardCharsets.UTF_8));
        return new StagedJob(
                Directories.child(
                        destination.getParent(), HiddenNames.beside(destination.getName()) + brief + "-notes"),
                new JobID(Long.toString(brief.getMostSignificantBits() >>> 1), 1),
                Optional.of(conf));
    }

    private static Class<?> stored(Class<?> type) {
        return PlainType.of(type).<Class<?>>map(PlainType::writable).orElse(type);
    }

    @Override
    public void check(List<Origin<?, ?>> inputs) throws IOException, InterruptedException {
        StagedJob job = staged("");
        Committers.checkOutputSpecs(job.conf(), job.id());
        CommitPlan.chosenFor(job).warning().ifPresent(LoggerFactory.getLogger(FormatSink.class)::warn);
    }

    @Override
    public SinkWriter<K, V> open(Attempt attempt) throws IOException, InterruptedException {
        StagedJob job = staged(attempt.job());
        CommitPlan plan = CommitPlan.read(job);
        FormatWriter<K, V> writer = new FormatWriter<>(job, attempt, keyType, valueType);
        try {
            writer.begin(plan);
            return writer;
        } catch (IOException | InterruptedException | RuntimeException e) {
            try (writer) {
                throw e;
            }
        }
    }

    private static boolean isReserved(StagedJob job) throws IOException {
        return new Notes(job, job.conf()).has(Notes.PLAN);
    }

    /** Outlives the notes of a job whose reservation was repeated. Without them, a late call looks like the first. */
    private static Path endMark(StagedJob job) {
        return job.directory().suffix("-ended");
    }

    @Override
    public Committer committer(String name, long call) {
        StagedJob job = staged(name);
        return new Committer() {
            private Committer steps() throws IOException {
                return new OutputSteps(job, CommitPlan.read(job), name);
            }

            @Override
            public void reserve() throws Exception {
                Notes notes = new Notes(job, job.conf());
                try {
                    CommitPlan plan = CommitPlan.of(job);
                    if (new Directories(job.directory(), job.conf()).exists(endMark(job))) {
                        throw new IllegalPlan("The job is over.");
                    } else if (call > FIRST_CALL) {
                        notes.add(Notes.REPEATED);
                    }
                    new OutputSteps(job, plan, name).reserve();
                } catch (IllegalPlan e) {
                    // A late call has made the notes again, and no cleaning follows it.
                    if (!notes.has(Notes.CHECKED)) {
                        clean(Optional.empty());
                    }
                    throw e;
                }
            }

            @Override
            public String prepare(List<String> written) throws Exception {
                return steps().prepare(written);
            }

            @Override
            public void publish(String prepared) throws Exception {
                Path destination = setup.hadoopPath();
                if (isReserved(job)
                        || (!prepared.isEmpty() && !new Directories(destination, job.conf()).exists(destination))) {
                    steps().publish(prepared);
                }
            }

            @Override
            public void clean(Optional<String> published) throws Exception {
                if (isReserved(job)) {
                    steps().clean(published);
                }
                Directories files = new Directories(job.directory(), job.conf());
                if (new Notes(job, job.conf()).has(Notes.REPEATED)) {
                    files.createFirst(endMark(job));
                }
                files.delete(job.directory());
            }
        };
    }
}
