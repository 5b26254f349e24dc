package io.rondo.engine.executed.operator;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.MapLoop;
import io.rondo.engine.data.loop.PairLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.operator.NarrowSteps.Results;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.aggregate.Columnar;
import java.util.ArrayList;
import java.util.List;

/** Makes the results of an aggregation of the states that {@link FoldedRows} gives. */
final class FoldResults implements BatchOperator {
    private final Layout layout;
    private final Cursor cursor;
    private final BatchOperator next;
    private final List<Shape> states = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private final RowGetter keys;
    private final FoldedRows.Parts finished;
    private final Results results;

    /** Null if the result is that of the only part. */
    private final PairLoop combine;

    private record Part(RowGetter states, MapLoop finish, Results results) {}

    FoldResults(Columnar columnar, Layout layout, Cursor cursor, BatchOperator next) {
        this.layout = layout;
        this.cursor = cursor;
        this.next = next;
        this.results = Results.of(layout.values());
        List<Shape> types = new ArrayList<>();
        for (Columnar.Part part : columnar.parts()) {
            states.add(part.state());
            types.add(Shape.of(part.type().type()));
            RowGetter getter = states.get(parts.size()).getter();
            Results ofPart = columnar.result().isPresent() ? Results.of(types.get(parts.size())) : results;
            parts.add(new Part(getter, MapLoop.of(part.finish(), getter, ofPart.setter()), ofPart));
        }
        this.keys = layout.keys().getter();
        this.finished = new FoldedRows.Parts(types);
        this.combine = columnar.result()
                .map(result ->
                        PairLoop.of((key, all) -> result.apply(key, (Object[]) all), keys, finished, results.setter()))
                .orElse(null);
    }

    @Override
    public void accept(Batch batch) throws Exception {
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            part.states.bind(FoldedRows.states(batch, states, i));
            part.finish.run(batch.rows(), batch.count(), batch.enter(cursor));
            if (combine != null) {
                finished.bind(i, part.results.columns());
            }
        }
        if (combine != null) {
            keys.bind(batch.keys(layout.keys()));
            combine.run(batch.rows(), batch.rows(), batch.rows(), batch.count(), cursor);
        }
        next.accept(batch.withValues(results.columns()));
    }
}
