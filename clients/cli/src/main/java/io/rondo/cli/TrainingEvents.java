package io.rondo.cli;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.deviation;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.median;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;

/** The jobs on events of a {@link TrainingRun}: JSON, filters on ranges, tops, sorted groups, copied components and a chain of joins. */
final class TrainingEvents {
    /** Enough for a page that the Parquet writer compresses. */
    private static final int ROWS = 1200;

    record Event(long id, String user, int level, Double value, LocalDateTime moment) {}

    record Total(String user, int level) {}

    record Spread(String user, double middle, Double spread, long events, long levels) {}

    record Match(long id, String user, int level) {}

    private TrainingEvents() {}

    static void run(Path directory) throws IOException, InterruptedException, JobFailed {
        StringBuilder rows = new StringBuilder();
        for (int row = 0; row < ROWS; row++) {
            rows.append("{\"id\":" + row + ",\"user\":\"user" + row % 7 + "\",\"level\":" + row % 3 + ",\"value\":"
                    + (row % 5 == 0 ? "null" : row + ".5") + ",\"moment\":\"2000-01-01T00:00:0" + row % 10 + "\"}\n");
        }
        String json = Files.writeString(directory.resolve("events.json"), rows).toString();
        String parquet = directory.resolve("events").toString();
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(Convert.class, json, parquet);
            rondo.run(Totals.class, parquet, parquet + "-totals");
            rondo.run(Reports.class, parquet, parquet + "-report");
            rondo.run(Star.class, parquet, parquet + "-totals", parquet + "-star");
        }
    }

    static final class Convert implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Json.rows(args.get(0), Event.class)).write(Parquet.rows(args.get(1)));
        }
    }

    /** Has one reader of its input, so that the filter decides what is read. */
    static final class Totals implements Program {
        @Override
        public void define(Plan plan, Args args) {
            LocalDateTime since = LocalDateTime.of(2000, 1, 1, 0, 0, 1);
            plan.read(Parquet.rows(args.get(0), Event.class))
                    .filter(event -> !event.moment().isBefore(since) && event.id() > 0)
                    .groupBy(Event::user)
                    .aggregate(sum(Event::level))
                    .mapWithKey(Total::new)
                    .write(Parquet.rows(args.get(1)));
        }
    }

    /** Its last filter and the keys of its last join thin out the first input. */
    static final class Star implements Program {
        record Both(Event event, Event same) {}

        record Three(Both both, Total total) {}

        @Override
        public void define(Plan plan, Args args) {
            plan.read(Parquet.rows(args.get(0), Event.class))
                    .join(plan.read(Parquet.rows(args.get(0), Event.class)), Event::id, Event::id, Both::new)
                    .join(
                            plan.read(Parquet.rows(args.get(1), Total.class)),
                            both -> both.event().user(),
                            Total::user,
                            Three::new)
                    .filter(three -> three.total().user().equals("user1")
                            && three.both().same().level() > 0)
                    .groupBy(three -> three.total().user())
                    .aggregate(sum((Three three) -> three.both().event().level()))
                    .mapWithKey(Total::new)
                    .write(Parquet.rows(args.get(2)));
        }
    }

    static final class Reports implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Event> events = plan.read(Parquet.rows(args.get(0), Event.class));
            var middle = median((Event event) -> event.id() / 2.0);
            var spread = deviation((Event event) -> event.id() / 2.0);
            var count = count();
            var levels = countDistinct(Event::level);
            events.groupBy(Event::user)
                    .aggregate(
                            List.of(middle, spread, count, levels),
                            (user, of) ->
                                    new Spread(user, of.get(middle), of.get(spread), of.get(count), of.get(levels)))
                    .write(Parquet.rows(args.get(1) + "-spread"));
            events.groupBy(Event::level).top(1, Event::moment).write(Parquet.rows(args.get(1) + "-latest"));
            events.groupBy(Event::user)
                    .sortedBy(Event::moment)
                    .splitWhen((earlier, later) -> earlier.level() != later.level())
                    .aggregate(max(Event::level), min(Event::level), (high, low) -> high - low)
                    .mapWithKey(Total::new)
                    .write(Parquet.rows(args.get(1) + "-visits"));
            events.join(
                            plan.read(Parquet.rows(args.get(0), Event.class)),
                            Event::id,
                            Event::id,
                            (event, same) -> new Match(event.id(), event.user(), same.level()))
                    .write(Parquet.rows(args.get(1) + "-matches"));
        }
    }
}
