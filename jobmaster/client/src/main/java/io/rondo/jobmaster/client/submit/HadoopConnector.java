package io.rondo.jobmaster.client.submit;

import io.rondo.jobmaster.client.protocol.JobFeature;

/** Marks a source, sink or format of Hadoop's integration. A job that has one uses {@link JobFeature#HADOOP_JOBS}. */
public interface HadoopConnector {}
