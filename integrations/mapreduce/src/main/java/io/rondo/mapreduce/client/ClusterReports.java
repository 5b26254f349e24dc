package io.rondo.mapreduce.client;

import static io.rondo.mapreduce.client.MasterCalls.ask;

import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerState;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.hadoop.mapreduce.ClusterMetrics;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.QueueAclsInfo;
import org.apache.hadoop.mapreduce.QueueInfo;
import org.apache.hadoop.mapreduce.QueueState;
import org.apache.hadoop.mapreduce.TaskTrackerInfo;

/** Workers and queues in Hadoop's terms. */
final class ClusterReports {
    /** Hadoop's name for the queue of a job that names none. */
    private static final String DEFAULT_QUEUE = "default";

    private final JobClient jobs;
    private final JobReports reports;

    ClusterReports(JobClient jobs, JobReports reports) {
        this.jobs = jobs;
        this.reports = reports;
    }

    /** Any slot takes a map or a reduce, so each counts as both. */
    ClusterMetrics metrics() throws IOException {
        List<WorkerInfo> workers = ask(jobs::workers);
        List<WorkerInfo> active = in(WorkerState.ACTIVE, workers);
        int suspect = in(WorkerState.SUSPECT, workers).size();
        int slots = active.stream().mapToInt(WorkerInfo::slots).sum();
        List<ClientProtocol.JobStatus> running = ask(() ->
                        jobs.jobs(Integer.MAX_VALUE, "", JobFilter.of("", "running", "")))
                .jobs();
        int maps = running.stream().mapToInt(job -> job.maps().running()).sum();
        int reduces = running.stream().mapToInt(job -> job.reduces().running()).sum();
        int draining = workers.size() - active.size() - suspect;
        return new ClusterMetrics(
                maps, reduces, maps, reduces, 0, 0, slots, slots, running.size(), active.size(), suspect, draining);
    }

    TaskTrackerInfo[] activeTrackers() throws IOException {
        return in(WorkerState.ACTIVE, ask(jobs::workers)).stream()
                .map(worker -> new TaskTrackerInfo(worker.worker()))
                .toArray(TaskTrackerInfo[]::new);
    }

    TaskTrackerInfo[] blacklistedTrackers() throws IOException {
        return in(WorkerState.SUSPECT, ask(jobs::workers)).stream()
                .map(worker -> new TaskTrackerInfo(worker.worker(), worker.failures() + " failures", ""))
                .toArray(TaskTrackerInfo[]::new);
    }

    private static List<WorkerInfo> in(WorkerState state, List<WorkerInfo> workers) {
        return workers.stream().filter(worker -> worker.state() == state).toList();
    }

    /** Those with a rule or with unfinished jobs. None has children. */
    QueueInfo[] queues() throws IOException {
        JobStatus[] all = reports.all();
        return listed().stream().map(queue -> info(queue, all)).toArray(QueueInfo[]::new);
    }

    /** Null if there is no such queue. Unless a queue has that name, {@code default} is the user's own. */
    QueueInfo queue(String name, String user) throws IOException {
        List<QueueProtocol.QueueInfo> queues = listed();
        boolean own = name.equals(DEFAULT_QUEUE)
                && queues.stream().noneMatch(queue -> queue.name().equals(name));
        String wanted = own ? QueueRule.personal(user) : name;
        for (QueueProtocol.QueueInfo queue : queues) {
            if (queue.name().equals(wanted)) {
                return info(queue, reports.all());
            }
        }
        return QueueRule.isPersonal(wanted)
                ? new QueueInfo(wanted, "no unfinished jobs", QueueState.RUNNING, jobsOf(wanted, reports.all()))
                : null;
    }

    /** The queues to which a user may submit jobs. */
    QueueAclsInfo[] queuesOf(String user, List<String> groups) throws IOException {
        return Stream.concat(
                        Stream.of(QueueRule.personal(user)),
                        listed().stream()
                                .filter(queue -> queue.rule().admits(user, groups))
                                .map(QueueProtocol.QueueInfo::name))
                .distinct()
                .map(name -> new QueueAclsInfo(name, new String[] {"SUBMIT_APPLICATIONS"}))
                .toArray(QueueAclsInfo[]::new);
    }

    private List<QueueProtocol.QueueInfo> listed() throws IOException {
        return ask(jobs::queues).queues();
    }

    private static QueueInfo info(QueueProtocol.QueueInfo queue, JobStatus[] all) {
        QueueRule rule = queue.rule();
        String text = "share=" + rule.share() + " limit=" + (rule.limit() == QueueRule.NO_LIMIT ? "none" : rule.limit())
                + " priority=" + rule.priority() + ", " + queue.running() + " tasks run, " + queue.waiting() + " wait";
        return new QueueInfo(queue.name(), text, QueueState.RUNNING, jobsOf(queue.name(), all));
    }

    private static JobStatus[] jobsOf(String queue, JobStatus[] all) {
        return Arrays.stream(all).filter(job -> job.getQueue().equals(queue)).toArray(JobStatus[]::new);
    }
}
