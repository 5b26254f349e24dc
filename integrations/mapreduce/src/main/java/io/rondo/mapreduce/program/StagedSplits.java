package io.rondo.mapreduce.program;

import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.jobmaster.client.submit.HadoopConnector;
import io.rondo.mapreduce.job.StagedJob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.hadoop.mapreduce.split.JobSplit.TaskSplitMetaInfo;

/** The splits that Hadoop's client has made. Each has one record, its index, since the job's own format reads it. */
final class StagedSplits implements Source<Void, Integer, StagedSplits.StagedSplit>, HadoopConnector {
    /** What Hadoop's file systems say of a file that is equally near to all workers. */
    private static final String ANY_HOST = "localhost";

    private final StagedJob job;

    record StagedSplit(int index, long length, List<String> hosts) implements Split {}

    StagedSplits(StagedJob job) {
        this.job = job;
    }

    @Override
    public String name() {
        return "the splits of " + job.id();
    }

    @Override
    public Class<Void> keyType() {
        return Void.class;
    }

    @Override
    public Class<Integer> valueType() {
        return Integer.class;
    }

    @Override
    public List<StagedSplit> splits(long unused) {
        List<StagedSplit> splits = new ArrayList<>();
        for (TaskSplitMetaInfo split : job.splits()) {
            List<String> hosts = Arrays.stream(split.getLocations())
                    .filter(host -> !host.isEmpty() && !host.equals(ANY_HOST))
                    .toList();
            splits.add(new StagedSplit(splits.size(), split.getInputDataLength(), hosts));
        }
        return splits;
    }

    @Override
    public RecordReader<Void, Integer> open(StagedSplit split) {
        return new RecordReader<>() {
            private boolean read;

            @Override
            public boolean next() {
                boolean first = !read;
                read = true;
                return first;
            }

            @Override
            public Void key() {
                return null;
            }

            @Override
            public Integer value() {
                return split.index();
            }

            @Override
            public void close() {}
        };
    }
}
