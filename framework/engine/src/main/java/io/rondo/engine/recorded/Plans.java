package io.rondo.engine.recorded;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.codec.NoCodecException;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.StepTypes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns programs into plans. */
public final class Plans {
    private Plans() {}

    /**
     * Creates a program.
     *
     * @throws IllegalPlan if its class has no constructor without parameters
     */
    public static Program program(Class<? extends Program> type) {
        return Instances.<Program>of(type).make();
    }

    /**
     * Calls a program to describe its job. Mappers and reducers that are given as instances are shared by all users of
     * a plan, so each attempt defines its own.
     *
     * @throws IllegalPlan if the job cannot run; the message says what to change
     */
    public static JobPlan define(Program program, List<String> arguments) {
        return recorded(program, new RecordedArguments(arguments), Map.of(), false);
    }

    /** The same for a job with settings, which may add to the options of its inputs, and accept findings. Its warnings are the submitter's, and fail no task. */
    public static JobPlan define(Program program, List<String> arguments, Map<String, String> settings) {
        Warnings.Watch accepting = Warnings.watch(settings);
        try (accepting) {
            return recorded(program, new RecordedArguments(arguments), settings, false);
        }
    }

    /** Like {@link #define}, but each step knows its lines in the program. Tasks have no use for them. */
    public static JobPlan defineWithLines(Program program, List<String> arguments, Map<String, String> settings) {
        return recorded(program, new RecordedArguments(arguments), settings, true);
    }

    /**
     * Like {@link #defineWithLines}, but also refuses arguments that the program has not read by then. A shell that expands a
     * wildcard moves an input to the place of the output.
     */
    public static JobPlan defineWithAllArguments(
            Program program, List<String> arguments, Map<String, String> settings) {
        RecordedArguments words = new RecordedArguments(arguments);
        JobPlan plan = recorded(program, words, settings, true);
        List<String> unread = words.unread();
        if (!unread.isEmpty()) {
            throw new IllegalPlan("The program " + plan.name() + " does not use its argument " + unread.get(0)
                    + (unread.size() > 1 ? " and " + (unread.size() - 1) + " more" : "") + ", and would write to "
                    + plan.outputs().stream()
                            .map(output -> output.destination().name())
                            .collect(Collectors.joining(", "))
                    + ". Put wildcards in quotes, and commas between several inputs. If tasks need the argument,"
                    + " read it in define.");
        }
        return plan;
    }

    /**
     * The types of a dataset's records, for a caller that goes on to write them.
     *
     * @throws IllegalPlan if the program does not show them
     */
    public static RecordTypes types(Dataset<?, ?> dataset) {
        Flow flow = ((RecordedDataset<?, ?>) dataset).use();
        return new RecordTypes(flow.keyType(), flow.valueType(), flow.types().positions());
    }

    /** The same for a caller that can do without those that the program does not show. */
    public static StepTypes lazyTypes(Dataset<?, ?> dataset) {
        return ((RecordedDataset<?, ?>) dataset).use().types();
    }

    /**
     * A text that the client finds out, and that tasks get with the job.
     *
     * @param subject tells it from the plan's other such texts; it is not stored
     * @param finder is given the job's settings
     */
    public static String atSubmission(Plan plan, String subject, Function<Map<String, String>, String> finder) {
        String key = JobPlan.FOUND_AT_SUBMISSION + UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8));
        return plan instanceof PlanRecorder recorder ? recorder.fixed(key, finder) : finder.apply(Map.of());
    }

    /** False if an earlier release has submitted the job, whose plan must then stay as that release has made it. */
    public static boolean isKnownToSubmitter(Plan plan, String rule) {
        return !(plan instanceof PlanRecorder recorder) || recorder.isKnownToSubmitter(rule);
    }

    private static JobPlan recorded(
            Program program, RecordedArguments words, Map<String, String> settings, boolean traced) {
        PlanRecorder plan = new PlanRecorder(settings, traced);
        try {
            program.define(plan, new Args(words));
            requireNoIgnoredOption(program, words);
            JobPlan finished = plan.finish(program.getClass().getSimpleName());
            requireNoOptionAsPath(finished, words);
            return finished;
        } catch (IllegalPlan e) {
            throw traced ? CallSites.located(e) : e;
        } catch (NoCodecException e) {
            throw new IllegalPlan(e.getMessage() + CallSites.sentenceFor(e), e);
        } catch (Exception e) {
            if (e instanceof RondoException refusal
                    && Finding.withCode(refusal.code()).isPresent()) {
                throw RondoException.user(refusal.code(), e.getMessage() + CallSites.sentenceFor(e), e);
            }
            throw new IllegalPlan(
                    program.getClass().getSimpleName() + " failed to describe its job: " + describe(e), e);
        }
    }

    /** An option that is given after the program's name reaches the program, which may have no use for it. */
    private static void requireNoIgnoredOption(Program program, RecordedArguments words) {
        words.ignoredOption().ifPresent(option -> {
            throw new IllegalPlan("The program " + program.getClass().getSimpleName() + " does not use its argument "
                    + option + "." + words.usage() + " Options of bin/submit stand before the program: bin/submit "
                    + ShellWords.quoted(option) + " …");
        });
    }

    /** A program that takes its last argument as the output would write to a directory called --overwrite. */
    private static void requireNoOptionAsPath(JobPlan plan, RecordedArguments words) {
        Stream<String> inputs = plan.inputs().stream().flatMap(input -> input.paths().stream());
        Stream<String> outputs = plan.outputPaths().stream();
        Stream.concat(inputs, outputs).filter(words::isOption).findFirst().ifPresent(path -> {
            throw new IllegalPlan("The program uses its argument " + path + " as a path." + words.usage()
                    + " Options of bin/submit stand"
                    + " before the program: bin/submit " + ShellWords.quoted(path)
                    + " …; a file of this name is written "
                    + ShellWords.path(path) + ".");
        });
    }

    private static String describe(Exception e) {
        return e.getMessage() == null || !(e instanceof IllegalArgumentException) ? e.toString() : e.getMessage();
    }
}
