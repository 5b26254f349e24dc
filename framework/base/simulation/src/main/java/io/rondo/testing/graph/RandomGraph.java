package io.rondo.testing.graph;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.testing.graph.Interpreter.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;

/** A random program with its inputs, made from a seed. {@link Trial} runs it on any engine, and checks the results. */
public final class RandomGraph {
    private final long seed;
    private final Set<Habit> allowed;
    private final Set<Habit> habits = EnumSet.noneOf(Habit.class);
    private final List<RandomInput> inputs = new ArrayList<>();

    /** The sizes of inputs. A batch has 1,024 rows. */
    public enum Scale {
        FEW_ROWS(0, 13),
        ONE_BATCH(1_022, 1_028),
        SEVERAL_BATCHES(2_100, 3_300);

        private final int from;
        private final int to;

        Scale(int from, int to) {
            this.from = from;
            this.to = to;
        }

        int rows(SplittableRandom random) {
            return random.nextInt(from, to);
        }
    }

    /** Takes what {@link #arguments} gives. */
    public static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) throws Exception {
            new RandomGraph(args.number(0), Habit.parse(args.get(1))).define(plan, args.get(2), args.get(3));
        }
    }

    private static final class PlainCounter implements Counter {
        private long value;

        @Override
        public void add(long amount) {
            value += amount;
        }

        @Override
        public long value() {
            return value;
        }
    }

    /** @param allowed the program gets about three of them, and a single one always */
    public RandomGraph(long seed, Set<Habit> allowed) {
        this.seed = seed;
        this.allowed = allowed;
        SplittableRandom random = new SplittableRandom(seed).split();
        for (Habit habit : allowed) {
            // A refused program shows nothing about its other steps.
            if (random.nextInt(allowed.size()) < (habit.mayBeRefused() ? 1 : 3)) {
                habits.add(habit);
            }
        }
        for (int number = 0, count = 1 + random.nextInt(3); number < count; number++) {
            RandomInput.Format format = number == count - 1 && habits.contains(Habit.RANGE_FILTER)
                    ? RandomInput.Format.FOREIGN_PARQUET
                    : RandomInput.Format.values()[random.nextInt(3)];
            inputs.add(new RandomInput(seed, number, format, number < count - 1 && random.nextBoolean(), habits));
        }
    }

    /** @param out gets a directory for each output, named by its number */
    public List<String> arguments(Path in, Path out) {
        return List.of(String.valueOf(seed), Habit.names(allowed), in.toString(), out.toString());
    }

    /** A file beside the outputs' directory, to which steps append. */
    static Path effects(Path out) {
        return Path.of(out + ".effects").toAbsolutePath();
    }

    @SuppressWarnings("unchecked")
    private void define(Plan plan, String in, String out) throws ReflectiveOperationException {
        plan.speculation(!habits.contains(Habit.EFFECT_BEFORE_SORT));
        List<Dataset<Object, Object>> datasets = new ArrayList<>();
        int outputs = 0;
        for (Step step : Drawing.steps(seed, inputs, habits, plan.counter("random", "seen"), effects(Path.of(out)))) {
            Dataset<?, ?> declared = switch (step.kind) {
                case READ -> plan.read(inputs.get(step.n).declare(in));
                case LIST -> plan.createDataset(Values.items(step.n), Values.Item.class);
                default ->
                    Declaration.of(
                            step, datasets.get(step.input.id), step.other == null ? null : datasets.get(step.other.id));
            };
            var dataset = (Dataset<Object, Object>) declared;
            datasets.add(dataset);
            if (step.written) {
                String path = out + "/" + outputs++;
                dataset.write(step.hasKey() ? Text.table(path) : Text.values(path));
            }
        }
    }

    /**
     * Writes the inputs into a directory, and has the oracle compute the results.
     *
     * @return empty if a join gives too many records at this size
     */
    public Optional<Expected> prepare(Path in, Scale scale) throws Exception {
        Counter seen = new PlainCounter();
        Path effects = effects(Files.createDirectories(in));
        List<List<Values.Sale>> sales =
                inputs.stream().map(input -> input.sales(scale)).toList();
        Interpreter oracle = new Interpreter(number -> inputs.get(number).values(sales.get(number)));
        List<Expected.Output> outputs = new ArrayList<>();
        try {
            for (Step step : Drawing.steps(seed, inputs, habits, seen, effects)) {
                if (step.written) {
                    outputs.add(output(step, oracle.rows(step)));
                }
            }
        } catch (Interpreter.TooLarge e) {
            return Optional.empty();
        }
        for (RandomInput input : inputs) {
            input.write(in, scale, sales.get(input.number()));
        }
        return Optional.of(new Expected(outputs, seen.value(), Expected.lines(effects)));
    }

    /** The lines that {@code Text.table} makes of the records. */
    private static Expected.Output output(Step step, List<Row> rows) {
        Map<Integer, List<String>> byPlace = new TreeMap<>();
        for (Row row : rows) {
            StringJoiner line = new StringJoiner("\t");
            Optional.ofNullable(row.key()).ifPresent(key -> line.add(key.toString()));
            Optional.ofNullable(row.value()).ifPresent(value -> line.add(value.toString()));
            byPlace.computeIfAbsent(row.place(), place -> new ArrayList<>()).add(line.toString());
        }
        return new Expected.Output("d" + step.id, List.copyOf(byPlace.values()));
    }

    long seed() {
        return seed;
    }

    boolean mayBeRefused() {
        return habits.stream().anyMatch(Habit::mayBeRefused);
    }

    /** The program, a step to a line. Its code is in {@link Catalogue} and {@link AwkwardCode}, under these names. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner("\n    ");
        text.add("-Drondo.seed=" + seed + " -Drondo.habits=" + Habit.names(allowed));
        text.add("habits: " + habits);
        inputs.forEach(input -> text.add(input.toString()));
        Drawing.steps(seed, inputs, habits, new PlainCounter(), Path.of("effects"))
                .forEach(step -> text.add(step.toString()));
        return text.toString();
    }
}
