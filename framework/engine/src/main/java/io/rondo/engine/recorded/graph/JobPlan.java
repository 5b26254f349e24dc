package io.rondo.engine.recorded.graph;

import io.rondo.api.Output;
import io.rondo.base.config.SettingKey;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The checked description of a job by a {@link io.rondo.api.Program}, with the user's functions as objects. The client
 * and each attempt create their own; only the {@link #fingerprint} is sent. For one thread.
 *
 * @param steps by their ids; each comes after its inputs
 * @param fixed what the program has found out at its submission, as settings for its tasks
 */
public record JobPlan(
        String name,
        List<InputPlan<?, ?>> inputs,
        List<Step> steps,
        List<OutputPlan<?, ?>> outputs,
        boolean speculation,
        Map<String, String> fixed,
        TaskBinding binding) {
    /** The name of the output that stands in if the program only shows records. */
    public static final String OF_SHOW = "show";

    /** The key under which the client gives tasks the start time, among the job's settings. */
    public static final String START_TIME = "rondo.start-time";

    /** The setting of an incremental job that must not run, since its client has found no input to describe. */
    public static final String ONLY_RECOVERS = "rondo.only-recovers";

    /** Begins the keys of what the client has found out for the program, such as the columns of a source. */
    public static final String FOUND_AT_SUBMISSION = "rondo.fixed.";

    /** The setting with the numbers of the outputs that get only the rows that they lack, and so the same bad rows in each run. */
    public static final String GET_DIFFERENCES = "rondo.get-differences";

    /** The setting of a job that is refused if it could append the rows of a recovered run again. */
    public static final String APPENDS_ONCE = "rondo.appends-once";

    /** The setting of a job that appends rows in its target's types. An earlier release has given the same job other arguments. */
    public static final String OPTIONAL_COLUMNS = FOUND_AT_SUBMISSION + "optional-columns";

    /** The setting with the time at which the planning of a job began, if the job replaces rows of a table. */
    public static final String BEGAN = "rondo.began";

    /** Begins the settings by which the submitter tells the tables of a job with a run id what it has found. */
    public static final String LOAD = "rondo.load.";

    /** The setting with the digest of the input files, which is empty if there are none to compare. */
    public static final String LOAD_INPUT = LOAD + "input";

    /** With the number of an output, the setting with the time of the last commit there in spite of which the job runs. */
    public static final String LOAD_AFTER = LOAD + "after.";

    /** The setting of a command whose arguments hold what it has found out, with those options that choose a file's rows. */
    public static final String LOAD_PARAMETERS = LOAD + "parameters";

    /** The setting of such a command with the other options that a retry has too. */
    public static final String LOAD_CODE = LOAD + "code";

    /** The setting with the refusal of a job whose target is taken, unless a run with its id has written that. */
    public static final String TAKEN = "rondo.taken";

    /** The setting with the indexes of the stages whose tasks get no speculative attempt, with commas. */
    public static final String UNSPECULATED = "rondo.unspeculated-stages";

    /** The setting with the numbers of the outputs whose partitions get only new rows, and so must have none yet. It has commas. */
    public static final String INCREMENTAL_OUTPUTS = "rondo.incremental-outputs";

    /** The setting with such lists of the outputs that divide an input among them and replace partitions. It has semicolons. */
    public static final String SIBLING_OUTPUTS = "rondo.sibling-outputs";

    /** The setting of a test's run in which reducers get their values as the mappers have emitted them. */
    public static final String WITHOUT_COMBINERS = "rondo.without-combiners";

    public JobPlan {
        inputs = List.copyOf(inputs);
        steps = List.copyOf(steps);
        outputs = List.copyOf(outputs);
    }

    /** @param index a position in {@link Step#inputs} */
    public Step input(Step step, int index) {
        return steps.get(step.inputs().get(index));
    }

    /** Empty unless the submitter has given the run an id. */
    public String runId() {
        return fixed.getOrDefault(SettingKey.RUN_ID.key(), "");
    }

    /** A digest of all parts of the plan that must be equal on the client and in tasks. */
    public String fingerprint() {
        return Fingerprint.of(this);
    }

    /** The steps that lead to an output, a check or a show. The others are shuffles that a later choice has replaced. */
    public BitSet needed() {
        BitSet writes = new BitSet();
        for (Step step : steps) {
            writes.set(step.id(), step.action().isEnd());
        }
        return withEarlier(writes);
    }

    /** The {@link #needed} steps, each after its inputs. */
    public List<Step> neededSteps() {
        return needed().stream().mapToObj(steps::get).toList();
    }

    /** A step and all whose records or tables it needs. */
    public BitSet leadingTo(int step) {
        BitSet one = new BitSet();
        one.set(step);
        return withEarlier(one);
    }

    private BitSet withEarlier(BitSet found) {
        for (int id = found.length() - 1; id >= 0; id = found.previousSetBit(id - 1)) {
            steps.get(id).inputs().forEach(found::set);
            steps.get(id).lookups().forEach(found::set);
        }
        return found;
    }

    /** Whether the program writes nothing, and is run for the records that it shows. */
    public boolean onlyShows() {
        return !outputs.isEmpty()
                && outputs.get(0).main()
                && outputs.get(0).name().equals(OF_SHOW);
    }

    /** Whether a step numbers the records of an input in their order. */
    public boolean numbers(int input) {
        for (Step step : steps) {
            if (step.form() instanceof Form.Numbering numbering
                    && numbering.input().equals(OptionalInt.of(input))) {
                return true;
            }
        }
        return false;
    }

    /** The outputs that are files. */
    public Stream<Output<?, ?>> fileOutputs() {
        return outputs.stream().flatMap(output -> output.files().stream());
    }

    public List<String> outputPaths() {
        return fileOutputs().map(Output::path).toList();
    }
}
