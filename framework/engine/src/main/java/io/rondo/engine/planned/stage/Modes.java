package io.rondo.engine.planned.stage;

import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.stage.Layouts.Layout;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.Step;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides for each operator whether it works on batches or on single objects. Tasks follow that, and the description of
 * a job shows it. Records stay in batches as long as the next operator can take them. Single records are collected into
 * batches for a table, and for a function of record classes.
 */
public final class Modes {
    private final Layouts layouts;
    private final List<Operator> operators;

    // By the operators' ids.
    private final BitSet able = new BitSet();
    private final BitSet givenBatches = new BitSet();
    private final Map<Integer, Layout> collected = new HashMap<>();

    // By the steps' ids.
    private final Map<Integer, Operation.BucketJoin> bucketJoins = new HashMap<>();
    private final Map<Integer, Action.Join> broadcastJoins = new HashMap<>();

    Modes(Layouts layouts, List<Operator> operators) {
        this.layouts = layouts;
        this.operators = operators;
        for (Operator operator : operators) {
            if (operator.operation() instanceof Operation.BucketJoin join) {
                bucketJoins.put(operator.step().id(), join);
            } else if (operator.operation() instanceof Operation.HashJoin join) {
                broadcastJoins.put(operator.step().id(), join.join());
            }
        }
        for (Operator operator : operators) {
            able.set(operator.id(), isAble(operator));
            if (takesBatches(operator) || fillsTable(operator)) {
                wanted(operator).ifPresent(layout -> collected.put(operator.id(), layout));
            }
            if (leavesBatches(operator)) {
                operator.consumers().forEach(givenBatches::set);
            }
        }
    }

    public Layouts layouts() {
        return layouts;
    }

    /** Whether it works on the batches that it is given. Otherwise it gets their records one by one. */
    public boolean takesBatches(Operator operator) {
        return able.get(operator.id());
    }

    /** The columns into which single records are collected for it. Empty if it takes them as they are. */
    public Optional<Layout> collects(Operator operator) {
        return Optional.ofNullable(collected.get(operator.id()));
    }

    public boolean worksOnBatches(Operator operator) {
        return collected.containsKey(operator.id())
                || (givenBatches.get(operator.id()) && (takesBatches(operator) || endsChunks(operator)));
    }

    /** The components in which a reader may give its rows. Empty if they are no records. */
    public Optional<Shape> columnsRead(Operator read) {
        return layouts.evenIfMutable(read.step())
                .filter(layout -> layout.keys().type() == Long.class
                        && (layout.values().isRecord() || layout.values().type().isRecord()))
                .map(Layout::values)
                .flatMap(rows -> rows.isRecord() ? Optional.of(rows) : Shape.ofComponents(rows.type()));
    }

    private boolean isAble(Operator operator) {
        Operation operation = operator.operation();
        Step step = operator.step();
        if (operation instanceof Operation.Each each && !Layouts.isStart(step)) {
            return hasLoop(each.each().form())
                    && layouts.before(step, 0).isPresent()
                    && layouts.after(step).isPresent();
        } else if (operation instanceof Operation.Each) {
            return layouts.fold(step).isPresent();
        } else if (operation instanceof Operation.Send send && folds(operator)) {
            return layouts.fold(step).isPresent()
                    && (givenBatches.get(operator.id()) || send.shuffle().inChunks());
        } else if (operation instanceof Operation.HashJoin || measuresRecords(operator)) {
            return broadcastJoin(step).result().isPresent();
        } else if (operation instanceof Operation.Send send) {
            return send.shuffle().inChunks() && !(step.action() instanceof Action.Gather);
        } else if (operation instanceof Operation.Write) {
            return layouts.before(step, 0).filter(in -> in.values().isRecord()).isPresent();
        }
        return operation instanceof Operation.Measure;
    }

    /** Whether it has a table, or measures one, and so needs its records in columns whatever their types. */
    private boolean fillsTable(Operator operator) {
        return folds(operator) || operator.operation() instanceof Operation.HashJoin || measuresRecords(operator);
    }

    /** The sender of a shuffle in chunks measures them itself. */
    public static boolean measuresRecords(Operator operator) {
        return operator.operation() instanceof Operation.Measure measure
                && !measure.table().inChunks();
    }

    /** The columns of a step's join, if its right side is broadcast. */
    public Layouts.Join broadcastJoin(Step step) {
        return layouts.join(step, broadcastJoins.get(step.id()));
    }

    /** The fold of an operator that {@link #folds}. */
    public Layouts.Fold foldOf(Operator send) {
        Shuffle shuffle = ((Operation.Send) send.operation()).shuffle();
        return takesBatches(send)
                ? layouts.fold(send.step()).orElseThrow()
                : layouts.foldOfAny(send.step(), shuffle.format());
    }

    static boolean hasLoop(Form form) {
        return form instanceof Form.Filter
                || form instanceof Form.KeyBy
                || form instanceof Form.MapValue
                || form instanceof Form.MapWithKey;
    }

    /** Whether an operator sends records that it folds in a table first. */
    public boolean folds(Operator operator) {
        return operator.operation() instanceof Operation.Send send
                && (send.shuffle().inChunks()
                        ? operator.step().action() instanceof Action.Gather
                        : send.shuffle().format().fold().isPresent())
                && !layouts.isFolded(operator.step());
    }

    /** Whether a step's shuffle in chunks only holds its input for a lookup. */
    public static boolean holds(Step step) {
        return !(step.action() instanceof Action.Gather || step.action() instanceof Action.Join);
    }

    private Optional<Layout> wanted(Operator operator) {
        Operation operation = operator.operation();
        Step step = operator.step();
        if (operation instanceof Operation.HashJoin) {
            return Optional.of(broadcastJoin(step).left());
        } else if (operation instanceof Operation.Measure) {
            return Optional.of(
                    measuresRecords(operator) ? broadcastJoin(step).right() : new Layout(Shape.NOTHING, Shape.NOTHING));
        } else if (folds(operator)) {
            Layouts.Fold fold = foldOf(operator);
            return Optional.of(new Layout(fold.keys(), fold.values()));
        } else if (operation instanceof Operation.Send send) {
            return step.action() instanceof Action.Join
                    ? Optional.of(sideOf(step, send.shuffle()))
                    : layouts.before(step, 0);
        } else if (operation instanceof Operation.Each) {
            boolean records =
                    layouts.after(step).filter(out -> out.values().isRecord()).isPresent();
            return layouts.before(step, 0).filter(in -> records || in.values().isRecord() || Layouts.isStart(step));
        }
        return Optional.empty();
    }

    private boolean leavesBatches(Operator operator) {
        Operation operation = operator.operation();
        if (operation instanceof Operation.Read) {
            return columnsRead(operator).isPresent()
                    && layouts.after(operator.step()).isPresent();
        } else if (operation instanceof Operation.Receive receive) {
            return receive.shuffle().inChunks();
        } else if (operation instanceof Operation.Union || operation instanceof Operation.When) {
            return givenBatches.get(operator.id());
        }
        return worksOnBatches(operator)
                && (takesBatches(operator) || endsChunks(operator))
                && !(operation instanceof Operation.Measure)
                && !(operation instanceof Operation.Each && Layouts.isStart(operator.step()));
    }

    /** Whether it is the second half of an operator that receives chunks. */
    private static boolean endsChunks(Operator operator) {
        return operator.operation() instanceof Operation.BucketJoin
                || (operator.operation() instanceof Operation.Each && Layouts.isEnd(operator.step()));
    }

    /** The shuffle that takes all that the start of a fold leaves. */
    public Optional<Shuffle> shuffleAfter(Operator start) {
        return start.consumers().size() == 1
                        && operators.get(start.consumers().get(0)).operation() instanceof Operation.Send send
                ? Optional.of(send.shuffle())
                : Optional.empty();
    }

    /** The join in whose stage a shuffle in chunks ends. */
    public Operation.BucketJoin joinOf(Step step) {
        return bucketJoins.get(step.id());
    }

    /** The columns of the side of a join that a shuffle in chunks takes. */
    public Layout sideOf(Step step, Shuffle shuffle) {
        Operation.BucketJoin join = joinOf(step);
        Layouts.Join layout = layouts.join(step, join.join());
        return join.right().id() == shuffle.id() ? layout.right() : layout.left();
    }
}
