package io.rondo.cli;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Json;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.command.ExitCode;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerState;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/jobs}: lists, shows, awaits and kills jobs, and lists and drains workers. */
final class JobsCommand extends ClusterCommand {

    private static final long POLL_MILLIS = 500;
    private static final Set<String> ALONE = Set.of("list", "workers");
    private static final Set<String> WITH_NAME = Set.of("show", "why", "wait", "kill", "remove", "drain", "undrain");
    private static final String ACTIONS = "list | show JOB | why JOB | logs JOB [ATTEMPT]"
            + " | wait JOB | kill JOB | remove JOB | workers | drain WORKER | undrain WORKER | "
            + QueueAction.USAGE;

    JobsCommand() {
        super(
                "jobs",
                ACTIONS,
                "Lists, shows and kills jobs. wait blocks until a job is over and has the exit codes of bin/submit."
                        + " why says why a job took as long as it did, and what to change."
                        + " logs prints what the tasks have printed and logged; with --json, an object for each line."
                        + " remove deletes a job that the master could not read,"
                        + " or gives up the sinks that keep a job from ending."
                        + " workers lists the workers. drain lets a worker"
                        + " finish its tasks and hand over its map outputs,"
                        + " so that it can be stopped; undrain gives it work again."
                        + " queue lists the queues; administrators give them share=N, limit=N, priority=N and"
                        + " submitters=NAME,@GROUP, or load all from a file with one on each line.");
    }

    public static void main(String[] args) {
        new JobsCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options()
                .addOption(option("before", "JOB", "list the jobs that were submitted before this one"))
                .addOption(option("user", "NAME", "list only this person's jobs"))
                .addOption(option(
                        "state", "STATE", "list only jobs in this state: " + String.join(", ", JobFilter.STATES)))
                .addOption(option("name", "TEXT", "list only jobs whose name contains this, in any case"))
                .addOption(option("last", "N", "list so many jobs (" + ListAction.DEFAULT_LIMIT + ")"))
                .addOption(LogsAction.followOption());
    }

    @Override
    protected ExitCode run(CommandLine line) throws InterruptedException {
        List<String> words = line.getArgList();
        String verb = words.isEmpty() ? "" : words.get(0);
        QueueAction queue = verb.equals("queue") ? new QueueAction(words.subList(1, words.size())) : null;
        boolean known = ALONE.contains(verb) && words.size() == 1 || WITH_NAME.contains(verb) && words.size() == 2;
        known |= verb.equals("logs") && (words.size() == 2 || words.size() == 3);
        if (!known && queue == null) {
            throw WrongAction.of(words, ACTIONS);
        }
        boolean json = line.hasOption("json");
        try (JobShutdownHook hook = JobShutdownHook.guard(json ? this::print : document -> {}, interruption(words));
                ClusterEngine connection = connect(line)) {
            hook.connected(connection, connection::close);
            JobClient jobs = connection.jobs();
            switch (verb) {
                case "list" -> {
                    JobList list = ListAction.of(
                                    line, number(line, "last", ListAction.DEFAULT_LIMIT, 1, ListAction.MAX_LIMIT))
                            .find(jobs);
                    print(
                            json
                                    ? JobJson.list(list, job -> outputs(jobs, job))
                                    : JobReport.list(list, System.currentTimeMillis()));
                }
                case "show" -> {
                    JobDetails details = jobs.show(words.get(1));
                    print(json ? JobJson.details(details) : JobReport.details(details));
                }
                case "why" -> {
                    JobProfile profile = jobs.profile(words.get(1));
                    print(json ? WhyAction.json(profile) : WhyAction.text(profile));
                }
                case "wait" -> {
                    return end(jobs.await(words.get(1), status -> {}), jobs, json);
                }
                case "kill" -> {
                    jobs.kill(words.get(1), "It was killed with bin/jobs kill.");
                    JobStatus end = jobs.await(words.get(1), status -> {});
                    print(
                            json
                                    ? JobJson.job(end, outputs(jobs, end.job()))
                                    : end.job()
                                            + (end.state() == JobState.KILLED
                                                    ? " "
                                                    : " was not killed: it had already ")
                                            + ProgressDisplay.word(end.state()) + ".");
                }
                case "logs" ->
                    new LogsAction(jobs, words.subList(1, words.size()), json, results()).run(line.hasOption("follow"));
                case "queue" -> print(queue.run(jobs, json));
                case "remove" -> remove(connection, words.get(1));
                case "workers" -> {
                    List<WorkerInfo> workers = jobs.workers();
                    print(json ? JobJson.workers(workers) : WorkerReport.list(workers));
                }
                case "drain" -> drain(connection, words.get(1));
                default -> {
                    jobs.drain(words.get(1), false);
                    System.out.println(words.get(1) + " is given work again.");
                }
            }
            if (json && Set.of("remove", "drain", "undrain").contains(verb)) {
                print(Json.of(Map.of("done", verb + " " + words.get(1))));
            }
        }
        return ExitCode.SUCCEEDED;
    }

    private static String interruption(List<String> words) {
        return switch (words.get(0)) {
            case "wait" -> "The wait was interrupted. " + words.get(1) + " goes on; bin/jobs kill ends it.";
            case "drain" -> "The wait was interrupted. bin/jobs undrain gives " + words.get(1) + " work again.";
            default -> "The command was interrupted.";
        };
    }

    /** Empty if the job has left the history since it was listed, or if this user may not see its details. */
    private static List<OutputTarget> outputs(JobClient jobs, String job) {
        try {
            return jobs.show(job).submission().outputs();
        } catch (RondoException e) {
            if (e.kind() != ErrorKind.USER) {
                throw e;
            }
            return List.of();
        }
    }

    private ExitCode end(JobStatus end, JobClient jobs, boolean json) {
        List<OutputTarget> outputs = jobs.show(end.job()).submission().outputs();
        print(json ? JobJson.job(end, outputs) : JobReport.ending(end, outputs));
        return JobReport.exitCode(end);
    }

    /**
     * Drains a worker and waits until it can be stopped or is gone. Interrupting the wait does not cancel the order.
     */
    private static void drain(ClusterEngine connection, String worker) throws InterruptedException {
        connection.jobs().drain(worker, true);
        String printed = "";
        while (true) {
            Optional<WorkerInfo> now = connection.jobs().workers().stream()
                    .filter(one -> one.worker().equals(worker))
                    .findFirst();
            String text = now.map(WorkerReport::drain).orElse(worker + " has gone.");
            if (!text.equals(printed)) {
                System.out.println(text);
                printed = text;
            }
            if (now.isEmpty() || now.get().state() != WorkerState.DRAINING) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Repeats the request until the job is gone, since a new master does not know of requests to the last one. */
    private static void remove(ClusterEngine connection, String job) throws InterruptedException {
        connection.jobs().remove(job);
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                connection.jobs().remove(job);
            }
        } catch (RondoException e) {
            if (!e.is(ErrorCode.NOT_SET_ASIDE)) {
                throw e;
            }
        }
        System.out.println("What was left of " + job + " is removed or given up.");
    }
}
