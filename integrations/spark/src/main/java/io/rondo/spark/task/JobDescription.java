package io.rondo.spark.task;

import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;

/** What executors know of a job. */
public record JobDescription(JobSubmission submission, JobFile file) {
    public static final Wire<JobDescription> WIRE = Wire.of(JobDescription.class);

    /**
     * The name under which Spark brings a jar or side file to executors. It needs no escaping, and keeps the suffix.
     */
    public static String shippedName(Artifact artifact) {
        String name = artifact.name().replaceAll("[^\\w.-]", "_");
        return artifact.sha256() + name.substring(Math.max(0, name.lastIndexOf('.')));
    }
}
