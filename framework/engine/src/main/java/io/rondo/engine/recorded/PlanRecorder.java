package io.rondo.engine.recorded;

import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Lookup;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.RejectLimit;
import io.rondo.api.WithRejects;
import io.rondo.api.io.Destination;
import io.rondo.api.io.Origin;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.FieldCode;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.aggregate.Spills;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Call;
import io.rondo.engine.recorded.graph.ColumnDirectories;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.NoOutput;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import io.rondo.engine.recorded.graph.TaskBinding;
import io.rondo.engine.recorded.reject.RefusingSink;
import io.rondo.engine.recorded.reject.RejectingSource;
import io.rondo.engine.recorded.reject.TappedInput;
import io.rondo.plan.compress.CompressedOutput;
import io.rondo.plan.compress.Compressions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Records the steps of a program and makes a {@link JobPlan} of them. */
final class PlanRecorder implements Plan {
    private static final String SCREENS_SINKS = "rondo.screens-sinks";
    private static final String TAPS_SOURCES = "rondo.taps-sources";

    /** In the order of the program. */
    private final List<Step> steps = new ArrayList<>();

    private final StateDeclarations declarations = new StateDeclarations(steps);

    private final List<InputPlan<?, ?>> inputs = new ArrayList<>();
    private final List<OutputPlan<?, ?>> outputs = new ArrayList<>();
    private final Set<String> destinations = new HashSet<>();
    /** By the steps that make their tables. */
    private final Map<Integer, Lookup<?, ?>> lookups = new TreeMap<>();

    /** Those that only the engine has, with the same steps. */
    private final Map<Object, Integer> ownLookups = new IdentityHashMap<>();

    private final TaskBinding binding = new TaskBinding();
    private final LooseEnds looseEnds = new LooseEnds();
    private final SharedInstances instances = new SharedInstances();
    private final Map<String, String> settings;
    private final RejectSteps rejects;
    private final boolean traced;
    private int writes;
    private boolean finished;
    private final Map<String, String> fixed = new HashMap<>();

    private Optional<String> name = Optional.empty();
    private Optional<Boolean> speculation = Optional.empty();

    /** @param traced whether steps note the program's calls, which costs a look at the stack for each */
    PlanRecorder(Map<String, String> settings, boolean traced) {
        this.settings = settings;
        this.rejects = new RejectSteps(this, settings);
        this.traced = traced;
    }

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
        if (allowed) {
            fixed.put(JobPlan.UNSPECULATED, "");
        }
        return this;
    }

    @Override
    public Instant startTime() {
        if (finished && !fixed.containsKey(JobPlan.START_TIME)) {
            throw new IllegalPlan(
                    "A step asks for plan.startTime(). Call it in define, and let the step use the variable.");
        }
        return Instant.parse(fixed(
                JobPlan.START_TIME,
                any -> Instant.now().truncatedTo(ChronoUnit.MILLIS).toString()));
    }

    String fixed(String key, Function<Map<String, String>, String> finder) {
        return fixed.computeIfAbsent(
                key, any -> settings.containsKey(key) ? settings.get(key) : finder.apply(settings));
    }

    boolean leavesOutCombiners() {
        return settings.containsKey(JobPlan.WITHOUT_COMBINERS);
    }

    @Override
    public <K, V> Dataset<K, V> read(Origin<K, V> source) {
        return new RecordedDataset<>(reading(source));
    }

    @Override
    public <V> Dataset<Long, V> createDataset(List<? extends V> values, Class<V> type) {
        Refusals.requireArgument(values, "createDataset");
        Refusals.requireArgument(type, "createDataset");
        return read(new ListSource<>(values, type));
    }

    @Override
    public <K, V> WithRejects<K, V> readWithRejects(Input<K, V> rows, RejectLimit limit) {
        Refusals.requireArgument(limit, "readWithRejects");
        return rejects.ofRead(reading(rows), limit);
    }

    private Flow reading(Origin<?, ?> source) {
        inputs.add(input(source instanceof TypedFiles typed ? typed.files() : source));
        RecordTypes types = typesOf(source);
        Step read = add(
                "read",
                List.of(),
                List.of(),
                new Action.Read(inputs.size() - 1),
                new StepTypes(types::keys, types::values, types.positions()));
        Flow records = new Flow(this, read, Flow.Keys.SCATTERED);
        rejects.noteRead(records);
        return records;
    }

    private static RecordTypes typesOf(Origin<?, ?> source) {
        if (source instanceof TypedFiles typed) {
            return typed.types();
        }
        return new RecordTypes(
                DataType.of(source.keyType()), DataType.of(source.valueType()), source.keysArePositions());
    }

    private InputPlan<?, ?> input(Origin<?, ?> source) {
        if (source instanceof Source) {
            boolean tapped =
                    source instanceof RejectingSource && rejects.hasOutput() && isKnownToSubmitter(TAPS_SOURCES);
            return new InputPlan<>(source, tapped ? Optional.of(new TappedInput()) : Optional.empty());
        }
        if (!(source instanceof Input<?, ?> files)) {
            throw new IllegalPlan(
                    source.name() + " cannot be read. Implement Source, or make an Input with a format of your own.");
        }
        if (files.paths().isEmpty()) {
            throw new IllegalPlan("An input names no path. Give at least one.");
        }
        return new InputPlan<>(InputPlan.configured(files, settings), Optional.of(new TappedInput()));
    }

    @Override
    public Plan output(String outputName, Destination<?, ?> sink) {
        return namedOutput(outputName, sink, Optional.empty());
    }

    @Override
    public <V> Plan output(String outputName, Output<?, ? super V> sink, String column, Function1<V, ?> value) {
        Refusals.requireArgument(value, "output");
        return output(outputName, sink, Arrays.asList(column), (V row) -> Collections.singletonList(value.apply(row)));
    }

    @Override
    @SuppressWarnings("unchecked")
    public <V> Plan output(
            String outputName, Output<?, ? super V> sink, List<String> columns, Function1<V, List<?>> values) {
        Refusals.requireArgument(sink, "output");
        Refusals.requireArgument(columns, "output");
        Refusals.requireArgument(values, "output");
        var directories = new ColumnDirectories(columns, (Function1<Object, List<?>>) values);
        return namedOutput(outputName, directories.withoutColumns(sink), Optional.of(directories));
    }

    private Plan namedOutput(String outputName, Destination<?, ?> sink, Optional<Function1<Object, String>> directory) {
        if (!outputName.matches("[a-z][a-z0-9-]{0,40}") || outputName.startsWith("main")) {
            throw new IllegalPlan("An output cannot be named " + outputName
                    + ": use lower case letters, digits and hyphens, and not a name that begins with main.");
        }
        addOutput(outputName, false, sink, StepTypes.unknown("A named output takes any records."), directory);
        return this;
    }

    @Override
    public Counter counter(String group, String counterName) {
        CounterLimits.check(CounterNames.of(group, counterName), 0);
        return binding.counter(group, counterName);
    }

    Spills spills() {
        return binding.spills();
    }

    /** False in the tasks of a job that an earlier release has submitted. Such a job keeps the plan of that release. */
    boolean isKnownToSubmitter(String rule) {
        return Boolean.parseBoolean(fixed(rule, any -> Boolean.toString(traced)));
    }

    /**
     * Has one of the user's objects closed when the task ends, if it is {@link AutoCloseable}. The client's plan closes
     * none, since it may run several samples with the same objects.
     */
    <T> T closedWithTask(T code) {
        if (code instanceof AutoCloseable closeable) {
            FieldCode.staticFieldClosedBy(code.getClass())
                    .ifPresent(field -> Warnings.refuse(
                            Finding.CLOSES_STATIC_FIELD,
                            "The close of " + code.getClass().getName() + " releases the static field " + field
                                    + ", which other tasks may still need. Leave that out, or get the object from"
                                    + " TaskContext.shared, which closes it after the job."));
            if (!traced) {
                binding.closeAtEnd(closeable);
            }
        }
        return code;
    }

    RejectSteps rejects() {
        return rejects;
    }

    Step step(int id) {
        return steps.get(id);
    }

    InputPlan<?, ?> input(int number) {
        return inputs.get(number);
    }

    LooseEnds looseEnds() {
        return looseEnds;
    }

    /** The earlier calls and the present one, unless they have its verb. */
    List<Call> withCall(List<Call> earlier, String verb, String subject) {
        // The step that sorts groups is sortedBy whichever call has chosen the order: its name is in the fingerprint.
        List<String> alike = verb.equals("sortedBy") ? List.of(verb, "sortedByDescending", "orderBy") : List.of(verb);
        if (!traced || earlier.stream().map(Call::verb).anyMatch(alike::contains)) {
            return earlier;
        }
        List<Call> calls = new ArrayList<>(earlier);
        calls.add(CallSites.of(verb, subject));
        return calls;
    }

    /**
     * @param earlier calls that the step carries out too
     * @param functions the user's objects that the action calls; they may have captured lookups
     */
    Step add(String verb, List<Call> earlier, List<Integer> from, Action action, StepTypes types, Object... functions) {
        List<Object> given = Arrays.stream(functions).filter(Objects::nonNull).toList();
        Object[] objects =
                given.stream().filter(function -> !(function instanceof Class)).toArray();
        List<Integer> asked = new ArrayList<>();
        for (Map.Entry<Integer, Lookup<?, ?>> lookup : lookups.entrySet()) {
            if (CapturedLookups.mayAsk(objects, lookup.getValue())) {
                asked.add(lookup.getKey());
                looseEnds.remove(lookup.getValue());
            }
        }
        for (Object function : given) {
            if (ownLookups.containsKey(function)) {
                asked.add(ownLookups.get(function));
            }
        }
        Step step = new Step(
                steps.size(),
                verb,
                from,
                asked,
                action,
                types,
                given,
                withCall(earlier, verb, ""),
                StateScope.UNDECLARED);
        instances.add(step, functions);
        steps.add(step);
        return step;
    }

    void showAs(Step step, List<Call> calls) {
        steps.set(step.id(), step.with(calls, steps.get(step.id()).state()));
    }

    StateDeclarations declarations() {
        return declarations;
    }

    <K, V> Lookup<K, V> lookup(Step table) {
        Lookup<K, V> lookup = binding.lookup(table.id());
        lookups.put(table.id(), lookup);
        looseEnds.add(lookup, table.verb());
        return lookup;
    }

    /** A lookup that no function of the user can reach. A step asks it if it is among the step's functions. */
    <K, V> Lookup<K, V> ownLookup(Step table) {
        Lookup<K, V> lookup = binding.lookup(table.id());
        ownLookups.put(lookup, table.id());
        return lookup;
    }

    /** Adds a main output, which takes the records of a step. */
    void write(Flow flow, Destination<?, ?> sink, Optional<Function1<Object, String>> directory) {

        writes++;
        addOutput(writes == 1 ? "main" : "main-" + writes, true, sink, flow.types(), directory);
        int output = outputs.size() - 1;
        Flow written = sink instanceof Output<?, ?> files
                        && files.singleFile()
                        && outputs.get(output).pieces().isEmpty()
                ? WholeDatasetSteps.inTurn(Step.AS_FILE, flow, Long.MAX_VALUE)
                : flow;
        if (sink instanceof RefusingSink && rejects.hasOutput() && isKnownToSubmitter(SCREENS_SINKS)) {
            written = rejects.screened(flow, output, sink.name(), () -> binding.judge(output));
        }
        written.then("write", new Action.Write(output), flow.types(), directory.orElse(null));
    }

    /** Adds a named output, which takes the records of a step too. */
    void writeByName(Flow flow, String outputName, Sink<?, ?> sink) {
        writes++;
        output(outputName, sink);
        flow.then("write", new Action.Write(outputs.size() - 1), flow.types());
    }

    /** Adds the output that the job's settings ask for. A program may have taken its usual name. */
    void writeRejects(Flow flow, Output<?, ?> files) {
        boolean taken = outputs.stream().anyMatch(output -> output.name().equals("rejects"));
        addOutput(taken ? "main-rejects" : "rejects", true, files, flow.types(), Optional.empty());
        flow.then("write", new Action.Write(outputs.size() - 1), flow.types());
    }

    private void addOutput(
            String outputName,
            boolean main,
            Destination<?, ?> sink,
            StepTypes types,
            Optional<Function1<Object, String>> directory) {
        if (!(sink instanceof Output || sink instanceof Sink)) {
            throw new IllegalPlan(sink.name()
                    + " cannot be written to. Implement Sink, or make an Output with a format of your own.");
        }
        if (sink instanceof Output<?, ?> files && files.singleFile() && (!main || directory.isPresent())) {
            throw new IllegalPlan(
                    "The output " + files.path()
                            + " is to be one file, so it can have no directories, and no name for mappers and reducers. Leave out asFile().");
        }
        for (OutputPlan<?, ?> present : outputs) {
            if (present.name().equals(outputName)) {
                throw new IllegalPlan("Two outputs are named " + outputName + ". Give each a name of its own.");
            }
        }
        if (!destinations.add(sink.name())) {
            throw new IllegalPlan("Two outputs go to " + sink.name()
                    + (sink instanceof Sink
                            ? ". Write the union of their records once."
                            : ". Give each a path of its own."));
        }
        Destination<?, ?> typed = sink instanceof Output<?, ?> files
                ? new Output<>(
                        files.path(),
                        compressedAsNamed(files).forValues(types.rawValueClass()),
                        files.mode(),
                        files.singleFile(),
                        files.partitions())
                : sink;
        OutputPlan<?, ?> output = new OutputPlan<>(outputName, main, typed, types, directory);
        output.namedPartitions(); // refuses those that do not fit the columns
        outputs.add(output);
    }

    /** A single file of text gets the compression of its suffix, unless the program has chosen one. */
    private static OutputFormat<?, ?> compressedAsNamed(Output<?, ?> files) {
        if (!files.singleFile() || !files.format().text()) {
            return files.format();
        }
        String compression = Compressions.announcedBy(files.path());
        if (!Compressions.names().contains(compression)) {
            throw new IllegalPlan("Rondo cannot write " + compression + ", which the name " + files.path()
                    + " announces. End the name with .gz, .bz2 or .zst, or leave out that suffix.");
        }
        return CompressedOutput.bySetting(files.format(), compression);
    }

    /** Any mapper or reducer may write to a named output, so the analyses must count its directories' function as theirs. */
    private void addDirectoriesToWriters() {
        List<Function1<Object, String>> directories = outputs.stream()
                .filter(output -> !output.main())
                .flatMap(output -> output.directory().stream())
                .toList();
        steps.replaceAll(step -> step.callsMapperOrReducer() ? step.alsoCalling(directories) : step);
    }

    /** @param otherwise the job's name if the program sets none */
    JobPlan finish(String otherwise) {
        if (steps.stream().noneMatch(step -> step.action().isEnd())) {
            throw new IllegalPlan("The program describes nothing to write. End its chain of steps with write(...).");
        }
        looseEnds.refuse();
        if (outputs.isEmpty() && steps.stream().anyMatch(ShowSteps::prints)) {
            Sink<?, ?> none = new NoOutput<>((key, value) -> {});
            addOutput(JobPlan.OF_SHOW, true, none, StepTypes.unknown("No records are written."), Optional.empty());
        }
        addDirectoriesToWriters();
        rejects.finish();
        new ProjectionSteps(steps).finish(this, traced);
        settings.keySet().stream()
                .filter(key -> key.equals(SettingKey.RUN_ID.key())
                        || key.equals(JobPlan.BEGAN)
                        || key.startsWith(JobPlan.LOAD))
                .forEach(key -> fixed.put(key, settings.get(key)));
        finished = true;
        return new JobPlan(
                name.orElse(otherwise), inputs, steps, outputs, speculation.orElse(true), Map.copyOf(fixed), binding);
    }
}
