package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.legend;
import static io.rondo.web.html.Widgets.link;

import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.AttemptRun.Outcome;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.Timeline;
import io.rondo.web.html.Html;
import io.rondo.web.html.Svg;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Draws a lane for each worker: a bar for each attempt if they are few, else their number over time. */
record TimelineChart(JobProfile job) {
    private static final int AREA_HEIGHT = 36;
    private static final int MAX_ROW_HEIGHT = 24;
    private static final int MAX_LANE_HEIGHT = 120;
    private static final int MAX_NAMED_STAGES = 10;
    private static final int MAX_TICKS = 6;
    private static final int AXIS_HEIGHT = 16;

    /** The distances of ticks below a day, in milliseconds. */
    private static final List<Long> STEPS = Stream.of(
                    LongStream.of(1, 2, 5, 10, 20, 50, 100, 200, 500),
                    LongStream.of(1, 2, 5, 10, 15, 30).map(TimeUnit.SECONDS::toMillis),
                    LongStream.of(1, 2, 5, 10, 15, 30).map(TimeUnit.MINUTES::toMillis),
                    LongStream.of(1, 2, 3, 6, 12).map(TimeUnit.HOURS::toMillis))
            .flatMap(LongStream::boxed)
            .toList();

    /** The shortest attempt must still be visible. */
    private static final double MIN_WIDTH = 0.004;

    Html html() {
        Timeline timeline = job.timeline();
        double waiting = Collections.max(timeline.waiting());
        double busiest = timeline.lanes().stream()
                .mapToDouble(lane -> Collections.max(lane.running()))
                .max()
                .orElse(1);
        return tag(
                "div",
                timeline.lanes().stream().map(lane -> lane(lane, busiest)),
                tag(
                        "div.lane",
                        tag("div", "Waiting for a slot", tag("small", "up to ", count(Math.round(waiting), "task"))),
                        Svg.chart(
                                "Tasks that wait for a slot, over time",
                                AREA_HEIGHT,
                                grid(AREA_HEIGHT),
                                area(timeline.waiting(), waiting, interval -> "other"))),
                tag("div.lane", tag("div"), axis()),
                tag(
                        "p.legend",
                        job.stages().stream()
                                .filter(stage -> stage.ended() > 0)
                                .limit(MAX_NAMED_STAGES)
                                .map(stage ->
                                        legend(StageGraphChart.tone(job, stage.number()), job.label(stage.number()))),
                        Stream.of("speculative", "failed", "lost", "cancelled")
                                .map(kind -> tag("span.key", tag("i." + kind, mark(kind)), kind))),
                detailed()
                        ? null
                        : tag(
                                "small",
                                "There are too many attempts for a bar each: the height shows how many a worker had. ",
                                link(
                                        Routes.attempts(job.status().job()).with("show", "unusual"),
                                        "List the unusual ones")),
                timeline.workers() == timeline.lanes().size()
                        ? null
                        : tag(
                                "small",
                                "Of ",
                                count(timeline.workers(), "worker"),
                                " the slowest ones and the last to finish are shown."));
    }

    /** Round times from 0 on, without one so near to the end that its label would be cut. */
    static List<Long> ticks(long millis) {
        long day = TimeUnit.DAYS.toMillis(1);
        long step = STEPS.stream()
                .filter(round -> round * MAX_TICKS >= millis)
                .findFirst()
                .orElse((millis / MAX_TICKS / day + 1) * day);
        return Stream.iterate(0L, tick -> tick <= 0.92 * millis, tick -> tick + step)
                .toList();
    }

    private double share(long millis) {
        return millis / Math.max(1.0, (double) job.millis());
    }

    private Stream<Html> grid(int height) {
        return ticks(job.millis()).stream()
                .map(tick -> tag("rect.track")
                        .with("x", (float) (100 * share(tick)) + "%")
                        .with("width", 1)
                        .with("height", height));
    }

    private Html axis() {
        return Svg.chart(
                "The time since the submission",
                AXIS_HEIGHT,
                ticks(job.millis()).stream()
                        .map(tick -> tag(tick == 0 ? "text" : "text.tick", tick == 0 ? "0" : duration(tick))
                                .with("x", (float) (100 * share(tick)) + "%")
                                .with("y", AXIS_HEIGHT - 3)));
    }

    private boolean detailed() {
        return job.timeline().attempts().size() == job.timeline().allAttempts();
    }

    private Html lane(Timeline.Lane lane, double busiest) {
        List<List<AttemptRun>> rows = rows(lane.worker());
        int top = detailed() ? 0 : AREA_HEIGHT;
        double height = Math.min(MAX_ROW_HEIGHT, (double) MAX_LANE_HEIGHT / Math.max(1, rows.size()));
        return tag(
                "div.lane",
                tag(
                        "div",
                        link(Routes.attempts(job.status().job()).with("worker", lane.worker()), lane.worker()),
                        tag("small", count(lane.attempts(), "attempt"))),
                Svg.chart(
                        "The attempts of " + lane.worker() + " over time",
                        top + (int) (height * rows.size()),
                        grid(top + (int) (height * rows.size())),
                        detailed()
                                ? null
                                : area(
                                        lane.running(),
                                        busiest,
                                        interval -> StageGraphChart.tone(
                                                job, lane.stages().get(interval))),
                        IntStream.range(0, rows.size())
                                .mapToObj(i ->
                                        rows.get(i).stream().map(attempt -> bar(attempt, top + i * height, height)))));
    }

    /** Puts each attempt into the first row in which it overlaps no other. */
    private List<List<AttemptRun>> rows(String worker) {
        List<List<AttemptRun>> rows = new ArrayList<>();
        job.timeline().attempts().stream()
                .filter(attempt -> attempt.worker().equals(worker))
                .sorted(Comparator.comparingLong(AttemptRun::started))
                .forEachOrdered(attempt -> rows.stream()
                        .filter(row -> row.get(row.size() - 1).ended() <= attempt.started())
                        .findFirst()
                        .ifPresentOrElse(row -> row.add(attempt), () -> rows.add(new ArrayList<>(List.of(attempt)))));
        return rows;
    }

    private static Html area(List<Double> values, double highest, IntFunction<String> tone) {
        return tag(
                "g.area",
                IntStream.range(0, values.size())
                        .filter(i -> values.get(i) > 0)
                        .mapToObj(i -> Svg.column(
                                "rect." + tone.apply(i),
                                i,
                                values.size(),
                                values.get(i) / Math.max(1, highest),
                                AREA_HEIGHT)));
    }

    /** The Tab key skips bars; the link of the lane leads to the same attempts. */
    private Html bar(AttemptRun attempt, double top, double height) {
        double whole = Math.max(1.0, (double) job.millis());
        double width = Math.max(MIN_WIDTH, attempt.millis() / whole);
        double left = Math.min(1 - width, (attempt.started() - job.status().submitted()) / whole);
        String tone = switch (attempt.outcome()) {
            case FAILED -> "failed";
            case LOST, OUTPUT_LOST -> "lost";
            case CANCELLED -> "cancelled";
            case RUNNING, SUCCEEDED ->
                attempt.speculative()
                        ? "speculative"
                        : StageGraphChart.tone(job, attempt.id().stage());
        };
        String marks = (attempt.speculative() && !tone.equals("speculative") ? mark("speculative") : "") + mark(tone);
        return link(
                        Routes.attempt(attempt.id()),
                        tag(
                                "title",
                                attempt.id().name(),
                                attempt.speculative() ? ", speculative, " : ", ",
                                attempt.outcome()
                                        .name()
                                        .toLowerCase(Locale.ROOT)
                                        .replace('_', ' '),
                                ", ",
                                duration(attempt.millis()),
                                "\nStage ",
                                job.label(attempt.id().stage())),
                        Svg.box(
                                "rect.bar." + tone + (attempt.outcome() == Outcome.RUNNING ? ".unfinished" : ""),
                                left,
                                width,
                                top,
                                height),
                        marks.isEmpty()
                                ? null
                                : tag("text.mark", marks)
                                        .with("x", (float) (100 * (left + width / 2)) + "%")
                                        .with("y", Math.round(top + height / 2)))
                .with("tabindex", -1);
    }

    /** Colour alone does not reach everybody. */
    private static String mark(String tone) {
        return switch (tone) {
            case "speculative" -> "»";
            case "failed" -> "×";
            case "lost" -> "?";
            case "cancelled" -> "–";
            default -> "";
        };
    }
}
