package io.rondo.benchmarks.shapes;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Parquet;
import java.util.function.Function;

/** Five joins in the shapes of db-benchmark's, which write all columns of the left side. */
public final class Joins implements Program {
    record Row(int id1, int id2, int id3, String id4, String id5, String id6, double amount) {}

    record Narrow(
            int id1,
            int id2,
            int id3,
            String id4,
            String id5,
            String id6,
            double amount,
            String otherId4,
            double otherAmount) {
        Narrow(Row a, Row b) {
            this(a.id1, a.id2, a.id3, a.id4, a.id5, a.id6, a.amount, b.id4, b.amount);
        }
    }

    record Middle(
            int id1,
            int id2,
            int id3,
            String id4,
            String id5,
            String id6,
            double amount,
            Integer otherId1,
            String otherId4,
            String otherId5,
            Double otherAmount) {
        static Middle of(Row a, Row b) {
            return b == null
                    ? new Middle(a.id1, a.id2, a.id3, a.id4, a.id5, a.id6, a.amount, null, null, null, null)
                    : new Middle(a.id1, a.id2, a.id3, a.id4, a.id5, a.id6, a.amount, b.id1, b.id4, b.id5, b.amount);
        }
    }

    record Wide(
            int id1,
            int id2,
            int id3,
            String id4,
            String id5,
            String id6,
            double amount,
            int otherId1,
            int otherId2,
            String otherId4,
            String otherId5,
            String otherId6,
            double otherAmount) {
        Wide(Row a, Row b) {
            this(a.id1, a.id2, a.id3, a.id4, a.id5, a.id6, a.amount, b.id1, b.id2, b.id4, b.id5, b.id6, b.amount);
        }
    }

    @Override
    public void define(Plan plan, Args args) {
        Function<String, Dataset<Long, Row>> table =
                name -> plan.read(Parquet.rows(args.get(1) + "/" + name + ".parquet", Row.class));
        Dataset<Long, Row> facts = table.apply("facts");
        Dataset<?, ? extends Record> joined = switch (args.get(0)) {
            case "1" -> facts.join(table.apply("small"), Row::id1, Row::id1, Narrow::new);
            case "2" -> facts.join(table.apply("medium"), Row::id2, Row::id2, Middle::of);
            case "3" -> facts.leftJoin(table.apply("medium"), Row::id2, Row::id2, Middle::of);
            case "4" -> facts.join(table.apply("medium"), Row::id5, Row::id5, Middle::of);
            case "5" -> facts.join(table.apply("large"), Row::id3, Row::id3, Wide::new);
            default -> throw new IllegalPlan("The queries are 1 to 5, not " + args.get(0) + ".");
        };
        joined.write(Parquet.rows(args.get(2)));
    }
}
