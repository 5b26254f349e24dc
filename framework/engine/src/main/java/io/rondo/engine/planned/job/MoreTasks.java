package io.rondo.engine.planned.job;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.planned.analysis.ExactFolds;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.planned.stage.ObjectStep;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.plan.format.ByteLines;
import io.rondo.plan.format.KeyValueLines;
import io.rondo.plan.format.TextLines;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Gives a job more map tasks where slots would idle, since a cheap record is best kept on one thread from its file to its shuffle.
 *
 * <p>A finished split is cut into neighbouring pieces, and a reducer gets the values of a key in the order of the tasks. So the
 * pieces show in no row, order or part file, provided that no step can tell where a task ends:
 *
 * <ul>
 *   <li>The input is uncompressed lines, which keep their offsets. CSV and JSON may be readable only as a whole.
 *   <li>Each step is proven stateless. A declaration does not suffice, since it has never been tested at this size.
 *   <li>The task only sends records to shuffles whose partitions are known, and writes nothing.
 *   <li>It has no combiner, and only {@linkplain ExactFolds exact folds}.
 * </ul>
 *
 * @param graph the job's plan for its splits as they are
 */
record MoreTasks(StageGraph graph, StatefulSteps stateful, List<ObjectStep> objectSteps) {
    /** For less input than this, another task costs more than it saves. */
    private static final long MIN_PIECE = 1 << 20;

    private static final Set<Class<?>> LINES = Set.of(TextLines.class, ByteLines.class, KeyValueLines.class);

    private static final Set<OperatorKind> OF_EACH_RECORD = EnumSet.of(
            OperatorKind.SCAN,
            OperatorKind.SCAN_BYTES,
            OperatorKind.TO_COLUMNS,
            OperatorKind.TO_OBJECTS,
            OperatorKind.COPY,
            OperatorKind.COPY_FOR_BRANCH,
            OperatorKind.FILTER,
            OperatorKind.KEY_BY,
            OperatorKind.MAP,
            OperatorKind.MAP_WITH_KEY,
            OperatorKind.VALUES_AS_KEYS,
            OperatorKind.PAIRS_AS_KEYS,
            OperatorKind.PARTIAL_FOLD,
            OperatorKind.ENCODE,
            OperatorKind.SCATTER);

    /** @param isPlain whether a slice's file is not compressed */
    List<List<InputSplit>> splits(List<List<InputSplit>> byInput, int slots, Predicate<FileSlice> isPlain) {
        List<List<InputSplit>> result = new ArrayList<>(byInput);
        if (byInput.stream().mapToInt(List::size).sum() >= slots) {
            return result;
        }
        long bytes = byInput.stream().mapToLong(ReducerCount::bytes).sum();
        for (int input = 0; input < byInput.size(); input++) {
            if (byInput.get(input).stream().anyMatch(split -> split.length() >= 2 * MIN_PIECE) && mayCut(input)) {
                List<InputSplit> pieces = new ArrayList<>();
                for (InputSplit split : byInput.get(input)) {
                    long share = Math.round((double) slots * split.length() / bytes);
                    pieces.addAll(cut(split, Math.min(share, split.length() / MIN_PIECE), isPlain));
                }
                result.set(input, pieces);
            }
        }
        return result;
    }

    /** Cuts a split into at most so many pieces of about equal length. A compressed slice stays whole. */
    private static List<InputSplit> cut(InputSplit split, long count, Predicate<FileSlice> isPlain) {
        if (count <= 1) {
            return List.of(split);
        }
        long each = (split.length() - 1) / count + 1;
        List<InputSplit> pieces = new ArrayList<>();
        List<FileSlice> slices = new ArrayList<>();
        long room = each;
        for (FileSlice slice : split.slices()) {
            long start = slice.start();
            long end = start + slice.length();
            boolean cuts = slice.length() > room && isPlain.test(slice);
            do {
                long length = cuts ? Math.min(room, end - start) : end - start;
                slices.add(InputSplit.part(slice, start, length, slice.compression()));
                start += length;
                room -= length;
                if (room <= 0) {
                    pieces.add(new InputSplit(split.input(), slices));
                    slices.clear();
                    room = each;
                }
            } while (start < end);
        }
        if (!slices.isEmpty()) {
            pieces.add(new InputSplit(split.input(), slices));
        }
        return pieces;
    }

    private boolean mayCut(int input) {
        boolean hasLines = graph.plan()
                .inputs()
                .get(input)
                .files()
                .filter(files -> LINES.contains(files.format().getClass()))
                .isPresent();
        if (!hasLines || stateful.fixesSplitsOf(input)) {
            return false;
        }
        for (Stage stage : graph.stages()) {
            for (int head : stage.heads()) {
                if (graph.step(graph.physical().nodes().get(head)).action() instanceof Action.Read read
                        && read.input() == input) {
                    return !stage.hasManifests()
                            && graph.physical().reachedFrom(List.of(head), node -> true).stream()
                                    .allMatch(this::ignoresBorders);
                }
            }
        }
        return false;
    }

    private boolean ignoresBorders(PlanNode node) {
        Step step = graph.step(node);
        boolean runsHere = !step.action().movesRecords();
        if (!node.shownBy().isEmpty()
                || (runsHere
                        && (step.state() != StateScope.UNDECLARED || ObjectStep.isAlone(step.id(), objectSteps)))) {
            return false;
        } else if (node.operator() == OperatorKind.SEND) {
            return ignoresBorders(graph.physical().shuffle(node.shuffle()));
        } else if (node.operator() == OperatorKind.MAPPER) {
            Form form = step.form();
            return form.ofEachRecord().isPresent()
                    || form instanceof Form.SortKey
                    || Layouts.isStart(step)
                    || (form instanceof Form.Opaque opaque
                            && opaque.mapperClass().isPresent());
        }
        return OF_EACH_RECORD.contains(node.operator());
    }

    /** Rows that are hashed into buckets leave in an order that may show the tasks, so only sorted shuffles qualify. */
    private boolean ignoresBorders(Shuffle shuffle) {
        Step step = graph.plan().steps().get(shuffle.step());
        if (shuffle.content() != Shuffle.Content.RECORDS || !(step.action() instanceof Action.Gather gather)) {
            return false;
        }
        Step before = graph.plan().input(step, 0);
        if (before.form() instanceof Form.Start) {
            return ExactFolds.isExact(before);
        }
        return Layouts.isStart(before)
                || gather.format().fold().map(ExactFolds::isExact).orElse(true);
    }
}
