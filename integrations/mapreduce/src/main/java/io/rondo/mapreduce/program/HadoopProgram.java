package io.rondo.mapreduce.program;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.shuffle.RawKey;
import io.rondo.engine.data.shuffle.RawPartition;
import io.rondo.engine.executed.task.WorkerContext;
import io.rondo.engine.recorded.RawSteps;
import io.rondo.mapreduce.commit.FirstProposal;
import io.rondo.mapreduce.commit.HadoopOutput;
import io.rondo.mapreduce.job.JobNames;
import io.rondo.mapreduce.job.StagedJob;
import io.rondo.mapreduce.shuffle.HadoopShuffle;
import io.rondo.mapreduce.task.HadoopTask;
import java.util.List;
import org.apache.hadoop.mapred.JobConf;

/**
 * Runs a staged Hadoop job, with one task for each of its splits and reducers. Its arguments are {@link
 * StagedJob#arguments}. The records of runs store the name of this class, so it must stay.
 */
public final class HadoopProgram implements Program {
    @Override
    public void define(Plan plan, Args args) {
        StagedJob job = StagedJob.of(args);
        JobConf conf = job.conf();
        HadoopOutput output = new HadoopOutput(job);
        plan.name(JobNames.of(job.id(), conf.getJobName()));
        plan.speculation(output.allowsSpeculation() && wantsSpeculation(conf));
        Dataset<Void, Integer> splits = RawSteps.shownAs(List.of(), plan.read(new StagedSplits(job)));
        StepNames names = new StepNames(conf);
        int reducers = conf.getNumReduceTasks();
        RawSteps.writeByName(
                reducers == 0
                        ? RawSteps.shownAs(names.ofMap(), mapped(job, splits))
                        : reduced(job, splits, reducers, names),
                HadoopOutput.NAME,
                output);
    }

    /** Rondo has one switch for the whole job, so either of Hadoop's two turns it off. */
    private static boolean wantsSpeculation(JobConf conf) {
        return conf.getMapSpeculativeExecution()
                && (conf.getNumReduceTasks() == 0 || conf.getReduceSpeculativeExecution());
    }

    private static Dataset<Void, Void> mapped(StagedJob job, Dataset<Void, Integer> splits) {
        Mapper<Void, Integer, Void, Void> map =
                new WholeTask<>((index, task, out) -> HadoopTask.map(job, index, task, null));
        return splits.map(map, Void.class, Void.class).perTask();
    }

    private static Dataset<Void, Void> reduced(
            StagedJob job, Dataset<Void, Integer> splits, int reducers, StepNames names) {
        HadoopShuffle shuffle = new HadoopShuffle();
        Mapper<Void, Integer, RawKey, ByteView> map = new WholeTask<>(
                (index, task, out) -> HadoopTask.map(job, index, task, shuffle.collector(out, memory(job, task))));
        Mapper<Integer, RawPartition, Void, Void> reduce =
                new WholeTask<>((partition, task, out) -> HadoopTask.reduce(job, task, shuffle.records(partition)));
        Dataset<RawKey, ByteView> records = RawSteps.shownAs(
                names.ofMap(), splits.map(map, RawKey.class, ByteView.class).perTask());
        Dataset<Integer, RawPartition> partitions =
                RawSteps.shownAs(names.ofReduce(), RawSteps.shuffle(records, shuffle.keys(), reducers));
        return RawSteps.shownAs(
                names.ofReduce(), partitions.map(reduce, Void.class, Void.class).perTask());
    }

    /** Workers may differ, and a map that runs again must give the same bytes. So the job's first map decides. */
    private static HadoopShuffle.MemoryShare memory(StagedJob job, TaskContext task) {
        return () -> FirstProposal.of(job, "memory-share", ((WorkerContext) task).memoryShare());
    }

    private interface Work<I, K, V> {
        void run(I input, TaskContext task, Emitter<K, V> out) throws Exception;
    }

    /** Does all the work of a task for its only record. Its step is {@code perTask}, since each task of Hadoop has its own state. */
    private static final class WholeTask<N, I, K, V> implements Mapper<N, I, K, V>, RawSteps.WithOwnStaticFields {
        private final Work<I, K, V> work;
        private TaskContext task;

        WholeTask(Work<I, K, V> work) {
            this.work = work;
        }

        @Override
        public void setup(TaskContext context) {
            task = context;
        }

        @Override
        public void map(N unused, I input, Emitter<K, V> out) throws Exception {
            work.run(input, task, out);
        }
    }
}
