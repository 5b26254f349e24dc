package io.rondo.mapreduce.client;

import io.rondo.jobmaster.client.JobClient;
import java.io.IOException;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.ClusterMetrics;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.QueueAclsInfo;
import org.apache.hadoop.mapreduce.QueueInfo;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskCompletionEvent;
import org.apache.hadoop.mapreduce.TaskReport;
import org.apache.hadoop.mapreduce.TaskTrackerInfo;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.protocol.ClientProtocol;
import org.apache.hadoop.mapreduce.v2.LogParams;
import org.apache.hadoop.security.UserGroupInformation;

/** The half of Hadoop's protocol that reports on jobs, workers and queues. A subclass submits and kills jobs. */
abstract class ReportingProtocol implements ClientProtocol {
    private final Configuration conf;

    /** @param conf the very object that Hadoop gave to the provider, since it reads logs with that */
    ReportingProtocol(Configuration conf) {
        this.conf = conf;
    }

    abstract JobClient jobs() throws IOException;

    /** Always the same object, which is told of each submission. */
    abstract JobReports reports() throws IOException;

    private ClusterReports cluster() throws IOException {
        return new ClusterReports(jobs(), reports());
    }

    @Override
    public JobStatus getJobStatus(JobID id) throws IOException {
        return reports().status(id);
    }

    @Override
    public JobStatus[] getAllJobs() throws IOException {
        return reports().all();
    }

    @Override
    public TaskCompletionEvent[] getTaskCompletionEvents(JobID id, int from, int most) throws IOException {
        return reports().tasks(id).events(from, most);
    }

    @Override
    public String[] getTaskDiagnostics(TaskAttemptID attempt) throws IOException {
        return reports().tasks(attempt.getJobID()).diagnostics(attempt);
    }

    @Override
    public TaskReport[] getTaskReports(JobID id, TaskType type) throws IOException {
        return reports().tasks(id).reports(type);
    }

    @Override
    public LogParams getLogFileParams(JobID id, TaskAttemptID attempt) throws IOException {
        return TaskLogController.select(conf, jobs(), id, reports().rondoId(id), attempt);
    }

    @Override
    public boolean killTask(TaskAttemptID attempt, boolean fail) throws IOException {
        throw new IOException("Rondo does not end single attempts on request. It runs a slow task a second time, and"
                + " ends one that makes no progress. To end the job, use mapred job -kill " + attempt.getJobID() + ".");
    }

    @Override
    public void setJobPriority(JobID id, String priority) throws IOException {
        throw new IOException("In Rondo a queue has a priority, and a job has none. Submit the job with"
                + " mapreduce.job.queuename, or have an administrator change its queue with bin/jobs.");
    }

    @Override
    public ClusterMetrics getClusterMetrics() throws IOException {
        return cluster().metrics();
    }

    @Override
    public TaskTrackerInfo[] getActiveTrackers() throws IOException {
        return cluster().activeTrackers();
    }

    @Override
    public TaskTrackerInfo[] getBlacklistedTrackers() throws IOException {
        return cluster().blacklistedTrackers();
    }

    @Override
    public QueueInfo[] getQueues() throws IOException {
        return cluster().queues();
    }

    @Override
    public QueueInfo[] getRootQueues() throws IOException {
        return getQueues();
    }

    @Override
    public QueueInfo[] getChildQueues(String name) {
        return new QueueInfo[0];
    }

    @Override
    public QueueInfo getQueue(String name) throws IOException {
        return cluster().queue(name, UserGroupInformation.getCurrentUser().getShortUserName());
    }

    @Override
    public QueueAclsInfo[] getQueueAclsForCurrentUser() throws IOException {
        UserGroupInformation user = UserGroupInformation.getCurrentUser();
        return cluster().queuesOf(user.getShortUserName(), List.of(user.getGroupNames()));
    }
}
