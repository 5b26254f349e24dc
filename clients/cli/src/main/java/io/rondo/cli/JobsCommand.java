package io.rondo.cli;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Json;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.command.Actions;
import io.rondo.command.ExitCode;
import io.rondo.engine.recorded.CountedNotices;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.SkewNotice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerState;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.StageProfile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/jobs}: lists, shows, awaits and kills jobs, and lists and drains workers. */
final class JobsCommand extends ClusterCommand {

    private static final long POLL_MILLIS = 500;

    private static final Actions<Handler> ACTIONS = new Actions<Handler>()
            .plus("list", "lists the newest jobs", connected(JobsCommand::list))
            .plus("show JOB", "shows a job's state, stages, counters and attempts", connected(JobsCommand::show))
            .plus("why JOB", "says why a job took as long as it did, and what to change", connected(JobsCommand::why))
            .plus("logs JOB [ATTEMPT]", "prints what the tasks have printed and logged", connected(JobsCommand::logs))
            .plus("stack JOB [ATTEMPT]", "prints the stacks and heaps of running tasks", connected(JobsCommand::stack))
            .plus("wait JOB", "waits for a job's end; has the exit codes of bin/submit", JobsCommand::await)
            .plus("kill JOB", "kills a job", connected(JobsCommand::kill))
            .plus(
                    "remove JOB",
                    "deletes an unreadable job, or gives up the sinks of a stuck one",
                    connected(JobsCommand::remove))
            .plus("workers", "lists the workers", connected(JobsCommand::workers))
            .plus("drain WORKER", "lets a worker finish its tasks and hand over its map outputs", JobsCommand::drain)
            .plus("undrain WORKER", "gives a worker tasks again", connected(JobsCommand::undrain))
            .plus("queue", "lists the queues", queue(arguments -> QueueAction.list()))
            .plus("queue list", "lists the queues", queue(arguments -> QueueAction.list()))
            .plus(
                    "queue set NAME [KEY=VALUE…]",
                    "sets share=N, limit=N, priority=N, memory=SIZE and submitters=NAME,@GROUP",
                    queue(QueueAction::set))
            .plus(
                    "queue remove NAME",
                    "removes a queue's rule",
                    queue(arguments -> QueueAction.remove(arguments.get(0))))
            .plus(
                    "queue load FILE",
                    "replaces all rules with those of a file, one on each line",
                    queue(arguments -> QueueAction.load(Path.of(arguments.get(0)))));

    /** One use of an action: its options, and the words after its name. */
    private record Request(CommandLine line, List<String> arguments) {
        boolean json() {
            return line.hasOption("json");
        }

        /** The job or worker that the action is about. */
        String name() {
            return arguments.get(0);
        }
    }

    private interface Handler {
        ExitCode run(JobsCommand command, Request request) throws InterruptedException;
    }

    /** An action that succeeds unless it throws. */
    private interface Step {
        void run(JobsCommand command, JobClient jobs, Request request) throws InterruptedException;
    }

    private interface Conversation {
        ExitCode with(JobClient jobs) throws InterruptedException;
    }

    JobsCommand() {
        super("jobs", ACTIONS, "Lists, shows and kills jobs, and manages workers and queues.");
    }

    public static void main(String[] args) {
        System.exit(runWithoutExit(args));
    }

    /** What a warm client calls in place of {@link #main}. */
    public static int runWithoutExit(String[] args) {
        return new JobsCommand().runInProcess(args);
    }

    @Override
    String clusterHelp() {
        return MINICLUSTER_HELP;
    }

    @Override
    protected Options options() {
        return super.options()
                .addOption(option("before", "JOB", "list the jobs that were submitted before this one"))
                .addOption(option("user", "NAME", "list only this person's jobs"))
                .addOption(option(
                        "state", "STATE", "list only jobs in this state: " + String.join(", ", JobFilter.STATES)))
                .addOption(option("name", "TEXT", "list only jobs whose name contains this, in any case"))
                .addOption(option("last", "N", "list this many jobs (" + ListAction.DEFAULT_LIMIT + ")"))
                .addOption(LogsAction.followOption());
    }

    @Override
    protected String more() {
        return "\nWith --json, logs prints an object for each line. Only administrators change queues.";
    }

    @Override
    protected ExitCode run(CommandLine line) throws InterruptedException {
        Actions.Call<Handler> call = ACTIONS.parse(line.getArgList());
        return call.handler().run(this, new Request(line, call.arguments()));
    }

    /** @param interruption what to say after a signal */
    private ExitCode talk(Request request, String interruption, Conversation conversation) throws InterruptedException {
        try (JobShutdownHook hook = JobShutdownHook.guard(request.json() ? this::print : document -> {}, interruption);
                ClusterEngine connection = ClusterEngine.connect(withClusterOrMinicluster(request.line()))) {
            hook.connected(connection, connection::close);
            return conversation.with(connection.jobs());
        }
    }

    private static Handler connected(Step step) {
        return (command, request) -> command.talk(request, "The command was interrupted.", jobs -> {
            step.run(command, jobs, request);
            return ExitCode.SUCCEEDED;
        });
    }

    /** The arguments are checked before the cluster is asked. */
    private static Handler queue(Function<List<String>, QueueAction> parser) {
        return (command, request) -> {
            QueueAction action = parser.apply(request.arguments());
            return connected((same, jobs, asked) -> command.print(action.run(jobs, request.json())))
                    .run(command, request);
        };
    }

    private void list(JobClient jobs, Request request) {
        int last = number(request.line(), "last", ListAction.DEFAULT_LIMIT, 1, ListAction.MAX_LIMIT);
        JobList list = ListAction.of(request.line(), last).find(jobs);
        print(
                request.json()
                        ? JobJson.list(list, job -> outputs(jobs, job))
                        : JobReport.list(list, System.currentTimeMillis()));
    }

    private void show(JobClient jobs, Request request) {
        JobDetails details = jobs.show(request.name());
        List<StageProfile> stages = jobs.profile(request.name()).stages();
        print(request.json() ? JobJson.details(details, stages) : JobReport.details(details, stages));
    }

    private void why(JobClient jobs, Request request) {
        JobProfile profile = jobs.profile(request.name());
        print(request.json() ? WhyAction.json(profile) : WhyAction.text(profile));
    }

    private void logs(JobClient jobs, Request request) throws InterruptedException {
        new LogsAction(jobs, request.arguments(), request.json(), results())
                .run(request.line().hasOption("follow"));
    }

    private void stack(JobClient jobs, Request request) {
        LogProtocol.Stacks stacks = jobs.stacks(
                request.name(),
                request.arguments().size() > 1 ? request.arguments().get(1) : "");
        print(request.json() ? StackReport.json(stacks) : StackReport.text(stacks));
    }

    private ExitCode await(Request request) throws InterruptedException {
        ProgressDisplay.tellOfLeaders();
        return talk(
                request,
                "The wait was interrupted. " + request.name() + " goes on; bin/jobs kill ends it.",
                jobs -> end(jobs.await(request.name(), status -> {}), jobs, request.json()));
    }

    private void kill(JobClient jobs, Request request) throws InterruptedException {
        jobs.kill(request.name(), "It was killed with bin/jobs kill.");
        JobStatus end = jobs.await(request.name(), status -> {});
        String verb = end.state() == JobState.KILLED ? " " : " was not killed: it had already ";
        print(
                request.json()
                        ? JobJson.job(end, outputs(jobs, end.job()))
                        : end.job() + verb + ProgressDisplay.word(end.state()) + ".");
    }

    private void workers(JobClient jobs, Request request) {
        WorkerList workers = jobs.allWorkers();
        print(request.json() ? JobJson.workers(workers) : WorkerReport.list(workers));
    }

    private ExitCode drain(Request request) throws InterruptedException {
        String interruption = "The wait was interrupted. bin/jobs undrain gives " + request.name() + " work again.";
        return talk(request, interruption, jobs -> {
            drainAndWait(jobs, request.name());
            confirm(request);
            return ExitCode.SUCCEEDED;
        });
    }

    private void undrain(JobClient jobs, Request request) {
        jobs.drain(request.name(), false);
        System.out.println(request.name() + " is given work again.");
        confirm(request);
    }

    /** Prints the document of an action that has no other result. */
    private void confirm(Request request) {
        if (request.json()) {
            print(Json.of(Map.of("done", String.join(" ", request.line().getArgList()))));
        }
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
        if (!json) {
            SkewNotice.give(end, jobs);
        }
        List<OutputTarget> outputs = jobs.show(end.job()).submission().outputs();
        CountedNotices.give(end.counters());
        print(json ? JobJson.job(end, outputs) : JobReport.ending(end, outputs));
        return JobReport.exitCode(end);
    }

    /**
     * Drains a worker and waits until it can be stopped or is gone. Interrupting the wait does not cancel the order.
     */
    private static void drainAndWait(JobClient jobs, String worker) throws InterruptedException {
        jobs.drain(worker, true);
        String printed = "";
        while (true) {
            Optional<WorkerInfo> now = jobs.workers().stream()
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
    private void remove(JobClient jobs, Request request) throws InterruptedException {
        String job = request.name();
        jobs.remove(job);
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                jobs.remove(job);
            }
        } catch (RondoException e) {
            if (!e.is(ErrorCode.NOT_SET_ASIDE)) {
                throw e;
            }
        }
        System.out.println("What was left of " + job + " is removed or given up.");
        confirm(request);
    }
}
