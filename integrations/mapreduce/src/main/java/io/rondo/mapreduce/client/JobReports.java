package io.rondo.mapreduce.client;

import static io.rondo.mapreduce.client.MasterCalls.ask;

import io.rondo.base.text.ControlCharacters;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.mapreduce.job.JobNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.MRJobConfig;

/**
 * Finds and lists Hadoop's jobs, whichever process has submitted them. It asks only the master, so it needs no staged
 * file, and knows a job for as long as the history does. Thread-safe.
 */
final class JobReports {
    /** As many as the history server of YARN lists. */
    private static final int MAX_LISTED = 20_000;

    private final JobClient jobs;
    private final UnaryOperator<String> stagingArea;

    /** Sorted, since the ids of the two APIs are never equal, but compare as they should. */
    private final Map<JobID, Known> known = new ConcurrentSkipListMap<>();

    private record Known(String name, TaskReports tasks) {}

    /** @param stagingArea the directory in which a user's jobs are staged */
    JobReports(JobClient jobs, UnaryOperator<String> stagingArea) {
        this.jobs = jobs;
        this.stagingArea = stagingArea;
    }

    /** Saves the search for a job of this process. Other processes find it if {@link JobNames} has named it. */
    void submitted(JobID id, String name, String rondoId) {
        known.putIfAbsent(id, new Known(name, new TaskReports(jobs, id, rondoId)));
    }

    /** Rondo's id of a job. Throws if there is no such job. */
    String rondoId(JobID id) throws IOException {
        return tasks(id).job();
    }

    /** Throws if there is no such job. */
    TaskReports tasks(JobID id) throws IOException {
        return find(id).orElseThrow(() ->
                        new IOException("There is no job " + id + ". mapred job -list all shows those that are known."))
                .tasks();
    }

    /** Null if there is no such job, as Hadoop's clients expect. */
    JobStatus status(JobID id) throws IOException {
        Optional<Known> job = find(id);
        if (job.isEmpty()) {
            return null;
        }
        return status(
                id, job.get().name(), ask(() -> jobs.status(job.get().tasks().job())));
    }

    /** The newest first. Jobs that are not Hadoop's are left out, since they have no id that it could read. */
    JobStatus[] all() throws IOException {
        List<JobStatus> all = new ArrayList<>();
        for (ClientProtocol.JobStatus job : named(JobNames.MARK).jobs()) {
            JobNames.parse(job.name())
                    .ifPresent(named -> all.add(status(named.id(), ControlCharacters.escaped(named.name()), job)));
        }
        return all.toArray(JobStatus[]::new);
    }

    private JobStatus status(JobID id, String name, ClientProtocol.JobStatus job) {
        String file = stagingArea.apply(job.user()) + "/" + id + "/" + MRJobConfig.JOB_CONF_FILE;
        return new ReportedStatus(id, name, file, job);
    }

    private Optional<Known> find(JobID id) throws IOException {
        if (!known.containsKey(id)) {
            ClientProtocol.JobList found = named("(" + id + ")");
            // The oldest wins, since anybody can give a later job the same name.
            for (int i = found.jobs().size() - 1; i >= 0; i--) {
                ClientProtocol.JobStatus job = found.jobs().get(i);
                JobNames.parse(job.name())
                        .filter(named -> named.id().compareTo(id) == 0)
                        .ifPresent(named -> submitted(id, ControlCharacters.escaped(named.name()), job.job()));
            }
            if (found.incomplete() && !known.containsKey(id)) {
                throw new IOException("The job " + id + " is not running, and the history of jobs cannot be read:"
                        + " the store does not answer. Try again later.");
            }
        }
        return Optional.ofNullable(known.get(id));
    }

    private ClientProtocol.JobList named(String part) throws IOException {
        return ask(() -> jobs.jobs(MAX_LISTED, "", new JobFilter("", List.of(), part)));
    }
}
