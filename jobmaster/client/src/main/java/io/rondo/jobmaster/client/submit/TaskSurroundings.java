package io.rondo.jobmaster.client.submit;

import io.rondo.base.config.JvmDefault;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.analysis.TaskCode.Call;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the submitter knows of the other processes in which a job's tasks will run. Whatever else the job's own code takes from its
 * surroundings is named in a hint. No variable or property is sent along, since they hold secrets.
 *
 * @param variables of the environment that the tasks are known to have
 * @param javaOptions that their JVMs are known to have; of two, the later one counts
 * @param hasFile whether the tasks find the submitter's file at a relative path
 * @param isUsersProcess false if the cluster has started this process too, which may then lack what the user had
 */
public record TaskSurroundings(
        Map<String, String> variables, List<String> javaOptions, Predicate<String> hasFile, boolean isUsersProcess) {
    private static final String INSTEAD = " Give the value as an argument, as in --NAME=VALUE for args.named, or with"
            + " -D NAME=VALUE for TaskContext.settings(). Set a secret where the tasks run instead.";

    /** What tells of the JVM and the system, rather than of the job. */
    private static final Pattern OF_PLATFORM =
            Pattern.compile("(java|jdk|sun|os)\\..*|(line|file|path)\\.separator|PATH|JAVA_HOME|TMPDIR");

    /** Names what the tasks will lack, and returns the settings by which they compare the {@link JvmDefault}s that the code uses. */
    public Map<String, String> check(JobRequest request, PlannedJob job) {
        if (job.settings().containsKey(JobSubmission.HADOOP_JOB)) {
            return Map.of(); // its code is no part of the plan, and was written for other machines
        }
        SurroundingCalls calls = new SurroundingCalls(job.code().callsOfJdk());
        Stream.of(
                        calls.ofVariables().stream().map(this::ofVariable),
                        calls.ofProperties().stream().map(call -> ofProperty(call, calls)),
                        calls.ofFiles().stream().map(call -> ofFile(call, otherArguments(request, job))),
                        job.code().fieldsSetElsewhere().stream().map(TaskSurroundings::ofField))
                .flatMap(hints -> hints.flatMap(Optional::stream).limit(3))
                .forEach(Warnings::notice);
        Map<String, String> settings = new HashMap<>();
        for (JvmDefault used : JvmDefault.values()) {
            if (!used.isSetBy(javaOptions)) {
                calls.firstUseOf(used)
                        .map(call -> used.setting(call.place()))
                        .ifPresent(setting -> settings.put(setting.getKey(), setting.getValue()));
            }
        }
        return settings;
    }

    private Optional<String> ofVariable(Call call) {
        Optional<String> name = call.literal();
        boolean isCarried = name.map(known -> isAlike(known, System.getenv(known), variables.get(known)))
                .orElseGet(() -> variables.equals(System.getenv()));
        return isCarried
                ? Optional.empty()
                : Optional.of(reads(
                                call,
                                name.map("the environment variable "::concat).orElse("environment variables"))
                        + " Tasks run that code in other processes, which do not get the submitter's variables."
                        + INSTEAD);
    }

    private Optional<String> ofProperty(Call call, SurroundingCalls calls) {
        Optional<String> name = call.literal();
        boolean isCarried = name.filter(known ->
                        calls.setsProperty(known) || isAlike(known, System.getProperty(known), property(known)))
                .isPresent();
        return isCarried
                ? Optional.empty()
                : Optional.of(
                        reads(call, name.map("the system property "::concat).orElse("system properties"))
                                + " Tasks run that code in other processes, which do not get the submitter's properties."
                                + INSTEAD);
    }

    /** Null if no option sets it. */
    private String property(String name) {
        String value = null;
        for (String option : javaOptions) {
            value = option.startsWith("-D" + name + "=") ? option.substring(("-D" + name + "=").length()) : value;
        }
        return value;
    }

    /** A value that the user lacks is not lost on the way. */
    private boolean isAlike(String name, String ofSubmitter, String ofTasks) {
        return (ofSubmitter == null ? isUsersProcess || ofTasks != null : ofSubmitter.equals(ofTasks))
                || OF_PLATFORM.matcher(name).matches();
    }

    /** A path that is not a literal is taken to be one of the arguments. */
    private Optional<String> ofFile(Call call, List<String> arguments) {
        return call.literal().map(List::of).orElse(arguments).stream()
                .filter(path -> !new File(path).isAbsolute() && new File(path).exists() && !hasFile.test(path))
                .findFirst()
                .map(
                        path -> reads(call, "the relative path " + path)
                                + " Tasks on a cluster run that code in another working directory. Give an absolute path that"
                                + " every task sees, or submit the file with --files and open it in a step with TaskContext.file.");
    }

    /** The values of the arguments and settings that name no input, output or side file, since those reach the tasks. */
    private static List<String> otherArguments(JobRequest request, PlannedJob job) {
        List<String> values = new ArrayList<>(request.arguments());
        values.replaceAll(word -> word.replaceFirst("^--[^=]+=", ""));
        request.settings().forEach((key, value) -> values.add(key.startsWith("rondo.") ? "" : value));
        job.plan().inputs().forEach(input -> values.removeAll(input.paths()));
        values.removeAll(job.plan().outputPaths());
        request.files().forEach(file -> values.remove(file.getFileName().toString()));
        return values;
    }

    private static Optional<String> ofField(String name) {
        return Optional.of("Tasks read the static field " + name
                + ", but run in other processes, where main has not assigned or filled it." + INSTEAD);
    }

    private static String reads(Call call, String what) {
        return "The code at " + call.place() + " uses " + what + ", with " + call.shown() + ".";
    }
}
