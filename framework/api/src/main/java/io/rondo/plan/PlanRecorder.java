package io.rondo.plan;

import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Lookup;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.plan.codec.DataType;
import io.rondo.plan.format.RangeRecords;
import io.rondo.plan.format.RangeSource;
import io.rondo.plan.graph.Action;
import io.rondo.plan.graph.InputPlan;
import io.rondo.plan.graph.JobPlan;
import io.rondo.plan.graph.OutputPlan;
import io.rondo.plan.graph.Step;
import io.rondo.plan.graph.StepTypes;
import io.rondo.plan.graph.TaskBinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records the steps of a program and makes a {@link JobPlan} of them. */
final class PlanRecorder implements Plan {
    /** In the order of the program. */
    private final List<Step> steps = new ArrayList<>();

    private final List<InputPlan<?, ?>> inputs = new ArrayList<>();
    private final List<OutputPlan<?, ?>> outputs = new ArrayList<>();
    /** By the steps that make their tables. */
    private final Map<Integer, Lookup<?, ?>> lookups = new TreeMap<>();

    private final TaskBinding binding = new TaskBinding();
    private final LooseEnds looseEnds = new LooseEnds();
    private int writes;

    private Optional<String> name = Optional.empty();
    private Optional<Boolean> speculation = Optional.empty();

    @Override
    public Plan name(String jobName) {
        Refusals.refuseRepeated(
                name.isPresent(), "name", "Leave out one of " + name.orElse("") + " and " + jobName + ".");
        name = Optional.of(jobName);
        return this;
    }

    @Override
    public Plan speculation(boolean allowed) {
        Refusals.refuseRepeated(speculation.isPresent(), "speculation", "Leave out one of the two.");
        speculation = Optional.of(allowed);
        return this;
    }

    @Override
    public <K, V> Dataset<K, V> read(Source<K, V, ?> source) {
        inputs.add(input(source instanceof TypedFiles typed ? typed.files() : source));
        RecordTypes types = typesOf(source);
        Step read = add(
                "read",
                List.of(),
                new Action.Read(inputs.size() - 1),
                new StepTypes(types::keys, types::values, types.positions()));
        return new RecordedDataset<>(new Flow(this, read, Flow.Keys.SCATTERED));
    }

    private static RecordTypes typesOf(Source<?, ?, ?> source) {
        if (source instanceof TypedFiles typed) {
            return typed.types();
        }
        boolean positions =
                source instanceof Input<?, ?> files && files.format().keysArePositions();
        return new RecordTypes(DataType.of(source.keyType()), DataType.of(source.valueType()), positions);
    }

    private static InputPlan<?, ?> input(Source<?, ?, ?> source) {
        if (source instanceof RangeSource range) {
            return new InputPlan<>(List.of(), new RangeRecords(), Optional.of(range));
        }
        if (!(source instanceof Input<?, ?> files)) {
            throw new IllegalPlan(source.name() + " is a source of a kind that Rondo cannot read. Use Text, KeyValue,"
                    + " Records or Range, or an Input with a format of your own.");
        }
        if (files.paths().isEmpty()) {
            throw new IllegalPlan("An input names no path. Give at least one.");
        }
        return new InputPlan<>(files.paths(), files.format(), Optional.empty());
    }

    @Override
    public Plan output(String outputName, Sink<?, ?> sink) {
        if (!outputName.matches("[a-z][a-z0-9-]{0,40}") || outputName.startsWith("main")) {
            throw new IllegalPlan("An output cannot be named " + outputName
                    + ": use lower case letters, digits and hyphens, and not a name that begins with main.");
        }
        addOutput(outputName, false, sink, Object.class, Optional.empty());
        return this;
    }

    @Override
    public Counter counter(String group, String counterName) {
        CounterLimits.check(CounterNames.of(group, counterName), 0);
        return binding.counter(group, counterName);
    }

    LooseEnds looseEnds() {
        return looseEnds;
    }

    /** @param functions the user's objects that the action calls; they may have captured lookups */
    Step add(String verb, List<Integer> from, Action action, StepTypes types, Object... functions) {
        List<Integer> asked = new ArrayList<>();
        for (Map.Entry<Integer, Lookup<?, ?>> lookup : lookups.entrySet()) {
            if (Captures.mayAsk(functions, lookup.getValue())) {
                asked.add(lookup.getKey());
                looseEnds.remove(lookup.getValue());
            }
        }
        Step step = new Step(steps.size(), verb, from, asked, action, types);
        steps.add(step);
        return step;
    }

    <K, V> Lookup<K, V> lookup(Step table) {
        Lookup<K, V> lookup = binding.lookup(table.id());
        lookups.put(table.id(), lookup);
        looseEnds.add(lookup, table.verb());
        return lookup;
    }

    /** Adds a main output, which takes the records of a step. */
    void write(Flow flow, Sink<?, ?> sink, Optional<Function1<Object, String>> directory) {
        Class<?> values = StepTypes.known(flow.types().values())
                .orElse(DataType.of(Object.class))
                .type();
        writes++;
        addOutput(writes == 1 ? "main" : "main-" + writes, true, sink, values, directory);
        flow.then("write", new Action.Write(outputs.size() - 1), flow.types(), directory.orElse(null));
    }

    private void addOutput(
            String outputName,
            boolean main,
            Sink<?, ?> sink,
            Class<?> values,
            Optional<Function1<Object, String>> directory) {
        if (!(sink instanceof Output<?, ?> added)) {
            throw new IllegalPlan(
                    sink.name() + " is a sink of a kind that Rondo cannot write to. Use Text or Records, or an"
                            + " Output with a format of your own.");
        }
        for (OutputPlan<?, ?> present : outputs) {
            if (present.name().equals(outputName)) {
                throw new IllegalPlan("Two outputs are named " + outputName + ". Give each a name of its own.");
            }
            if (present.path().equals(added.path())) {
                throw new IllegalPlan("Two outputs go to " + added.path() + ". Give each a path of its own.");
            }
        }
        outputs.add(
                new OutputPlan<>(outputName, main, added.path(), added.format().forValues(values), directory));
    }

    /** @param otherwise the job's name if the program sets none */
    JobPlan finish(String otherwise) {
        if (writes == 0) {
            throw new IllegalPlan("The program describes nothing to write. End its chain of steps with write(...).");
        }
        looseEnds.refuse();
        return new JobPlan(name.orElse(otherwise), inputs, steps, outputs, speculation.orElse(true), binding);
    }
}
