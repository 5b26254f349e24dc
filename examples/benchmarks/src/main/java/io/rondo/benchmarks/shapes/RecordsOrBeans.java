package io.rondo.benchmarks.shapes;

import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.benchmarks.shapes.Groupings.Row;
import io.rondo.benchmarks.shapes.Groupings.TotalAndMean;
import io.rondo.formats.Parquet;
import java.util.List;

/** Filters and groups the rows of {@link Groupings}, which it reads as {@code records} or as {@code beans}. */
public final class RecordsOrBeans implements Program {
    public static class Bean {
        private String id1;
        private String id2;
        private String id3;
        private int id4;
        private int id5;
        private int id6;
        private int v1;
        private int v2;
        private double v3;

        public String getId1() {
            return id1;
        }

        public void setId1(String id1) {
            this.id1 = id1;
        }

        public String getId2() {
            return id2;
        }

        public void setId2(String id2) {
            this.id2 = id2;
        }

        public String getId3() {
            return id3;
        }

        public void setId3(String id3) {
            this.id3 = id3;
        }

        public int getId4() {
            return id4;
        }

        public void setId4(int id4) {
            this.id4 = id4;
        }

        public int getId5() {
            return id5;
        }

        public void setId5(int id5) {
            this.id5 = id5;
        }

        public int getId6() {
            return id6;
        }

        public void setId6(int id6) {
            this.id6 = id6;
        }

        public int getV1() {
            return v1;
        }

        public void setV1(int v1) {
            this.v1 = v1;
        }

        public int getV2() {
            return v2;
        }

        public void setV2(int v2) {
            this.v2 = v2;
        }

        public double getV3() {
            return v3;
        }

        public void setV3(double v3) {
            this.v3 = v3;
        }
    }

    @Override
    public void define(Plan plan, Args args) {
        String in = args.get(1) + "/rows.parquet";
        Dataset<String, TotalAndMean> answer = args.get(0).equals("beans")
                ? totals(
                        plan.read(Parquet.rows(in, Bean.class)).filter(bean -> bean.getV2() > 1),
                        Bean::getId3,
                        Bean::getV1,
                        bean -> bean.getV3() * bean.getV2())
                : totals(
                        plan.read(Parquet.rows(in, Row.class)).filter(row -> row.v2() > 1),
                        Row::id3,
                        Row::v1,
                        row -> row.v3() * row.v2());
        answer.write(Parquet.rows(args.get(2)));
    }

    private static <R> Dataset<String, TotalAndMean> totals(
            Dataset<Long, R> rows, Function1<R, String> key, Function1<R, Integer> count, Function1<R, Double> value) {
        var total = sum(count);
        var mean = mean(value);
        return rows.groupBy(key)
                .aggregate(List.of(total, mean), (name, of) -> new TotalAndMean(name, of.get(total), of.get(mean)));
    }
}
