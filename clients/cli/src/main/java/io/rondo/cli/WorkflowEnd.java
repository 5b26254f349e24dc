package io.rondo.cli;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.Workflow;
import io.rondo.command.ExitCode;
import io.rondo.engine.planned.job.MissingClass;
import io.rondo.jobmaster.client.FailureText;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.Arrays;
import java.util.Locale;

/**
 * How a workflow of {@code bin/submit} has ended.
 *
 * @param failure null if it has succeeded
 * @param text for people
 */
record WorkflowEnd(JobState state, ExitCode exit, Failure failure, String text) {
    /** Runs a workflow. Refusals are thrown, so that they are reported like those of a program. */
    static WorkflowEnd run(Workflow workflow, Jobs jobs, String[] arguments, ReportingEngine engine) {
        String name = workflow.getClass().getSimpleName();
        long start = System.nanoTime();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(workflow.getClass().getClassLoader());
        try {
            engine.allowIntermediateOutputs();
            jobs.runWorkflow(workflow, arguments);
            engine.checkLastOutputs();
            int count = engine.ended().size();
            return new WorkflowEnd(
                    JobState.SUCCEEDED,
                    ExitCode.SUCCEEDED,
                    null,
                    String.format(
                            Locale.ROOT,
                            "%s succeeded in %.1f s, with %d job%s.",
                            name,
                            (System.nanoTime() - start) / 1e9,
                            count,
                            count == 1 ? "" : "s"));
        } catch (JobFailed e) {
            JobStatus end = engine.endOf(e);
            return new WorkflowEnd(end.state(), JobReport.exitCode(end), end.failure(), FailureText.of(end));
        } catch (IllegalPlan | RondoException e) {
            throw e;
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            return thrown(workflow.getClass(), e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static WorkflowEnd thrown(Class<?> workflow, Throwable e) {
        String message = MissingClass.advice(e).orElseGet(e::toString);
        String where = Arrays.stream(e.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(workflow.getName()))
                .findFirst()
                .map(StackTraceElement::toString)
                .orElse(workflow.getName());
        return new WorkflowEnd(
                JobState.FAILED,
                ExitCode.FAILED,
                new Failure(ErrorKind.USER.name(), "workflow-failed", message, where, "", "", ""),
                workflow.getSimpleName() + " failed: " + message + "\n  where:   " + where);
    }
}
