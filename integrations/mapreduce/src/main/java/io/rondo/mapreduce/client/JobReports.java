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
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.JobSubmissionFiles;
import org.apache.hadoop.mapreduce.MRJobConfig;

/**
 * Finds and lists Hadoop's jobs, whichever process has submitted them. It asks only the master, so it needs no staged
 * file, and knows a job for as long as the history does. Thread-safe.
 */
final class JobReports {
    /** As many as the history server of YARN lists. */
    private static final int MAX_LISTED = 20_000;

    private static final long ABORT_SECONDS = 60;
    private static final long WATCH_MILLIS = 1_000;

    private final JobClient jobs;

    /** Sorted, since the ids of the two APIs are never equal, but compare as they should. */
    private final Map<JobID, Known> known = new ConcurrentSkipListMap<>();

    private final Map<JobID, String> files = new ConcurrentSkipListMap<>();

    private record Known(String name, TaskReports tasks) {}

    JobReports(JobClient jobs) {
        this.jobs = jobs;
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
        String rondoId = job.get().tasks().job();
        return new ReportedStatus(
                id, job.get().name(), file(id, rondoId), jobs.page(rondoId), ask(() -> jobs.status(rondoId)));
    }

    /** Where the job's configuration was staged. Hadoop does not mind if it is gone. */
    private String file(JobID id, String rondoId) throws IOException {
        if (!files.containsKey(id)) {
            List<String> arguments =
                    ask(() -> jobs.show(rondoId)).submission().code().arguments();
            boolean staged = arguments.size() > 1 && arguments.get(0).equals(id.toString());
            files.put(
                    id,
                    staged
                            ? JobSubmissionFiles.getJobConfPath(new Path(arguments.get(1)))
                                    .toString()
                            : unknownFile(id));
        }
        return files.get(id);
    }

    /** Hadoop makes a path of it, so it cannot be empty. */
    private static String unknownFile(JobID id) {
        return id + "/" + MRJobConfig.JOB_CONF_FILE;
    }

    /** Waits some time for the job's end, since its output may be used again as soon as the command has returned. */
    void kill(JobID id, String reason) throws IOException {
        String job = rondoId(id);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(ABORT_SECONDS);
        ClientProtocol.JobStatus status = ask(() -> jobs.kill(job, reason));
        while (!status.state().isFinal() && System.nanoTime() - deadline < 0) {
            long version = status.version();
            status = ask(() -> jobs.watch(job, version, WATCH_MILLIS));
        }
    }

    /** The newest first. Jobs that are not Hadoop's are left out, since they have no id that it could read. */
    JobStatus[] all() throws IOException {
        List<JobStatus> all = new ArrayList<>();
        Optional<String> pages = jobs.page("");
        for (ClientProtocol.JobStatus job : named(JobNames.MARK).jobs()) {
            JobNames.parse(job.name())
                    .ifPresent(named -> all.add(new ReportedStatus(
                            named.id(),
                            ControlCharacters.escaped(named.name()),
                            unknownFile(named.id()),
                            pages.map(url -> url + job.job()),
                            job)));
        }
        return all.toArray(JobStatus[]::new);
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
