package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.TextMemory;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.protocol.NamespaceRequest.Reserve;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.Replanning;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.server.core.JobRecord.JobSubmitted;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a submission that the master cannot store or run, with a message for the submitter. */
final class SubmissionRules {
    static final int MAX_BYTES = JobSubmission.MAX_BYTES;

    /** The store's limit for the owner of a file. */
    private static final int MAX_USER = 255;

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9-]{1,64}");
    private static final Wire<JobRecord> RECORDS = Wire.of(JobRecord.class);

    private SubmissionRules() {}

    static void check(JobSubmission submission) {
        refuseIf(
                submission.submission() == null
                        || !ID.matcher(submission.submission()).matches(),
                "A submission's id is 1 to 64 letters, digits and hyphens, since files are named after it.");
        refuseIf(
                isIncomplete(submission),
                "The submission lacks a name, a user, or a part of its program or outputs. bin/submit gives them all.");
        refuseIf(
                submission.user().length() > MAX_USER,
                "A user's name has at most " + MAX_USER + " characters, since files in the store belong to users.");
        refuseIf(
                !submission.jobFile().equals(JobSubmission.fileOf(submission.submission())),
                "The job file must be " + JobSubmission.fileOf(submission.submission())
                        + ", since the master removes it with the job.");
        refuseIf(
                submission.outputs().isEmpty() || submission.mapTasks() < 0 || submission.reduceTasks() < 0,
                "A job needs an output, and its numbers of tasks cannot be negative.");
        if (Math.max(submission.mapTasks(), submission.reduceTasks()) > JobSubmission.MAX_TASKS) {
            throw RondoException.user(
                    "too-many-tasks",
                    "A job has at most " + JobSubmission.MAX_TASKS + " maps and as many reducers, not "
                            + submission.mapTasks() + " and " + submission.reduceTasks() + ".");
        }
        if (submission.outputs().size() > Reserve.MAX_OUTPUTS) {
            throw RondoException.user(
                    "too-many-outputs",
                    "A job has at most " + Reserve.MAX_OUTPUTS + " outputs, not "
                            + submission.outputs().size()
                            + ". Write what belongs together into one, as several files.");
        }
        checkStages(submission);
        checkSize(submission);
        submission.requests().check();
    }

    private static void checkStages(JobSubmission submission) {
        JobGraph graph;
        try {
            graph = new JobGraph(submission.stages());
        } catch (IllegalArgumentException e) {
            throw new RondoException(
                    ErrorKind.USER, "bad-submission", "The job's stages are not valid: " + e.getMessage() + ".", e);
        }
        refuseIf(graph.find(Replanning.STAGE) != null, "No job may have the stage " + Replanning.STAGE + ".");
        Map<Boolean, Long> tasks = graph.all().stream()
                .collect(Collectors.partitioningBy(
                        stage -> stage.kind() == StageKind.MAP,
                        Collectors.summingLong(stage -> stage.spec().tasks())));
        refuseIf(
                tasks.get(true) != submission.mapTasks() || tasks.get(false) != submission.reduceTasks(),
                "The job's numbers of tasks are not the sums over its stages.");
    }

    private static void refuseIf(boolean bad, String why) {
        if (bad) {
            throw RondoException.user("bad-submission", why);
        }
    }

    private static boolean isIncomplete(JobSubmission submission) {
        ProgramCode code = submission.code();
        return code == null
                || Stream.of(
                                Stream.of(
                                        submission.name(),
                                        submission.user(),
                                        submission.fingerprint(),
                                        submission.jobFile(),
                                        code.programClass()),
                                code.jars().stream().flatMap(SubmissionRules::parts),
                                submission.outputs().stream().flatMap(output -> Stream.of(output.name(), output.uri())))
                        .flatMap(parts -> parts)
                        .anyMatch(Objects::isNull);
    }

    private static Stream<String> parts(Artifact jar) {
        return Stream.of(jar.kind(), jar.name(), jar.sha256(), jar.uri());
    }

    private static Stream<String> texts(StageSpec stage) {
        return Stream.concat(Stream.of(stage.steps()), stage.described().texts());
    }

    static int encodedBytes(JobRecord record) {
        return RECORDS.encode(record).length;
    }

    private static void checkSize(JobSubmission submission) {
        JobRecord record = new JobSubmitted("j" + Long.MAX_VALUE + "-" + Long.MAX_VALUE, submission, Long.MAX_VALUE);
        int bytes = encodedBytes(record);
        if (bytes > MAX_BYTES) {
            String largest = Collections.max(bytesByPart(submission).entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            throw RondoException.user(
                    "submission-too-large",
                    "The job's description takes " + bytes + " bytes, more than the limit of " + MAX_BYTES
                            + ". Most of it is " + largest
                            + ". Put large data into a file that the job reads.");
        }
    }

    /** An estimate of the memory that a submission's texts take. */
    static long textBytes(JobSubmission submission) {
        return bytesByPart(submission).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private static Map<String, Long> bytesByPart(JobSubmission submission) {
        return Map.of(
                "the program's arguments",
                bytes(submission.code().arguments().stream()),
                "the list of jars and files",
                bytes(submission.code().jars().stream().flatMap(SubmissionRules::parts)),
                "the list of outputs",
                bytes(submission.outputs().stream().flatMap(output -> Stream.of(output.name(), output.uri()))),
                "the list of stages",
                bytes(submission.stages().stream().flatMap(SubmissionRules::texts)),
                "the settings",
                bytes(Stream.concat(submission.settings().keySet().stream(), submission.settings().values().stream())),
                "names",
                bytes(Stream.of(
                        submission.name(),
                        submission.user(),
                        submission.fingerprint(),
                        submission.code().programClass())));
    }

    private static long bytes(Stream<String> parts) {
        return TextMemory.of(parts.toList());
    }
}
