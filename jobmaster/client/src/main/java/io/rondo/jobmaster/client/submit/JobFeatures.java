package io.rondo.jobmaster.client.submit;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.io.FileSlice;
import io.rondo.base.config.SettingKey;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.jobmaster.client.protocol.JobFeature;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Finds the features that a planned job uses. */
final class JobFeatures {

    private JobFeatures() {}

    static List<JobFeature> of(PlannedJob job) {
        return Arrays.stream(JobFeature.values())
                .filter(feature -> uses(job, feature))
                .toList();
    }

    private static boolean uses(PlannedJob job, JobFeature feature) {
        return switch (feature) {
            case BUCKETS -> uris(job).anyMatch(BucketStorage::isInBucket);
            case JVM_PER_TASK -> Boolean.parseBoolean(job.settings().get(SettingKey.JVM_PER_TASK.key()));

            case TASK_REQUESTS -> new TaskRequests(job.settings()).any();
            case SINGLE_FILES -> job.outputs().stream().anyMatch(PlannedOutput::singleFile);
            case POSITIONS -> !job.positions().isEmpty();
            case REPLACED_INPUTS -> !job.replacedInputs().isEmpty();
            case HADOOP_JOBS -> connectors(job).anyMatch(HadoopConnector.class::isInstance);
            case STATED_LEVEL, EXACT_LEVEL -> false;
        };
    }

    /** The sources, sinks and formats. */
    private static Stream<Object> connectors(PlannedJob job) {
        return Stream.concat(
                job.plan().inputs().stream()
                        .map(input -> input.origin() instanceof Input<?, ?> files ? files.format() : input.origin()),
                job.plan().outputs().stream()
                        .map(output -> output.destination() instanceof Output<?, ?> files
                                ? files.format()
                                : output.destination()));
    }

    private static Stream<String> uris(PlannedJob job) {
        return Stream.concat(
                job.outputs().stream().filter(output -> !output.isSink()).map(PlannedOutput::place),
                job.splits().stream().flatMap(split -> split.slices().stream()).map(FileSlice::uri));
    }
}
