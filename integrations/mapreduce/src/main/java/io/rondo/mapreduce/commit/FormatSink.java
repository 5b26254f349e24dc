package io.rondo.mapreduce.commit;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Origin;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.planned.io.PathConnector;
import io.rondo.jobmaster.client.submit.HadoopConnector;
import io.rondo.mapreduce.format.FormatSetup;
import io.rondo.mapreduce.job.StagedJob;
import io.rondo.mapreduce.writable.PlainType;
import java.io.IOException;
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
 * An output format of either API as a sink of a Rondo program. It is committed as the output of a Hadoop job is.
 */
public final class FormatSink<K, V> implements Sink<K, V>, PathConnector, HadoopConnector {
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
        UUID brief = OutputHold.brief(job);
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

    @Override
    public Committer committer(String name, long call) throws IOException {
        return new FormatSteps(staged(name), setup.hadoopPath(), name, call);
    }
}
