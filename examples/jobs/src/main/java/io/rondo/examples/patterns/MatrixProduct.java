package io.rondo.examples.patterns;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.formats.csv.CsvOptions;

/** Multiplies two matrices that are lists of cells. */
public final class MatrixProduct implements Program {
    record Cell(int row, int column, long value) {}

    record Place(int row, int column) {}

    @Override
    public void define(Plan plan, Args args) {
        var left = plan.read(Csv.rows(args.get(0), Cell.class)).keyBy(Cell::column);
        var right = plan.read(Csv.rows(args.get(1), Cell.class)).keyBy(Cell::row);
        left.join(right, (a, b) -> new Cell(a.row(), b.column(), a.value() * b.value()))
                .groupBy(cell -> new Place(cell.row(), cell.column()))
                .aggregate(sum(Cell::value))
                .mapWithKey((place, value) -> new Cell(place.row(), place.column(), value))
                .write(Csv.rows(args.get(2), CsvOptions.DEFAULT.withoutHeader()));
    }
}
