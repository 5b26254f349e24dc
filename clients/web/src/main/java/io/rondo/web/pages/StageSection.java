package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.bytes;
import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.percent;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.fact;
import static io.rondo.web.html.Widgets.legend;
import static io.rondo.web.html.Widgets.link;
import static io.rondo.web.html.Widgets.muted;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.section;

import io.rondo.base.text.Quantities;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.profile.WorkKind;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.HeapUse;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageProfile.Spread;
import io.rondo.web.html.Html;
import io.rondo.web.html.Svg;
import io.rondo.web.html.Url;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** How time, bytes and records are spread over the tasks of a stage, and which work took the time. */
record StageSection(JobProfile job, ShownStage shown, StageProfile stage) {
    private static final int MAX_STAGES = 30;
    private static final int CHART_HEIGHT = 64;
    private static final int MIN_COLUMNS = 8;

    static List<Html> all(JobProfile job) {
        List<ShownStage> measured = ShownStage.all(job).stream()
                .filter(stage -> (stage.begun() || stage.profile().finished() > 0)
                        && stage.spec().kind() != StageKind.PLAN)
                .toList();
        List<Html> sections = new ArrayList<>();
        measured.stream()
                .sorted(Comparator.comparing((ShownStage stage) ->
                                stage.done() < stage.spec().tasks())
                        .thenComparingLong(stage -> stage.profile().span())
                        .reversed())
                .limit(MAX_STAGES)
                .sorted(Comparator.comparingInt(ShownStage::position))
                .forEachOrdered(stage -> sections.add(new StageSection(job, stage, stage.profile()).html()));
        if (measured.size() > MAX_STAGES) {
            sections.add(tag(
                    "p",
                    muted(
                            "These are the ",
                            MAX_STAGES,
                            " unfinished or longest stages. The graph leads to the attempts of all.")));
        }
        return sections;
    }

    private Html html() {
        long files = stage.counter(AttemptRun.INPUT_FILES);
        long spills = stage.counter(AttemptRun.SPILLS);
        return section(
                stage.name(),
                row(
                        tag(
                                "span",
                                shown.title(),
                                " ",
                                tag("span.id", shown.spec().described().location())),
                        link(attempts().with("order", "longest"), "Longest attempts →")),
                tag(
                        "p.muted",
                        "Stage ",
                        stage.name(),
                        " · ",
                        count(stage.finished(), "finished task"),
                        files == 0 ? "" : " · " + count(files, "file"),
                        chosen(CounterNames.IDLE_TASKS, " had nothing to read, since the shuffle was small"),
                        chosen(CounterNames.SPLIT_PARTITION_TASKS, " took a part of a heavy partition"),
                        chosen(CounterNames.SWAPPED_JOIN_TASKS, " built from the other side, which was smaller"),
                        stage.finished() == 0
                                ? ""
                                : spills == 0
                                        ? " · no spills"
                                        : " · " + count(spills, "spill") + " of "
                                                + bytes(stage.counter(AttemptRun.SPILLED_BYTES)) + " in all",
                        HeapUse.in(stage.counters()).map(heap -> " · " + heap.text())),
                stage.longest().filter(StageProfile.LongestTask::running).map(this::running),
                StepList.whole(shown.spec(), stage.counters()).html(),
                tag(
                        "div.spreads",
                        spread("Time", stage.millis(), Quantities::duration),
                        spread("Bytes read", stage.bytes(), Quantities::bytes),
                        spread("Records read", stage.records(), Quantities::count)),
                stage.finished() == 0 ? null : work());
    }

    private Html running(StageProfile.LongestTask task) {
        String name = task.attempt().name();
        return tag(
                "p",
                link(Routes.attempt(job.status().job(), name), name),
                " has run for ",
                Quantities.duration(task.millis()),
                " on ",
                task.worker(),
                ", and has read ",
                count(task.records(), "record"),
                ".");
    }

    private Url attempts() {
        return Routes.attempts(job.status().job()).with("stage", stage.name());
    }

    private Html spread(String title, Spread spread, LongFunction<String> unit) {
        if (spread.max() == 0) {
            return null;
        }
        if (spread.peaks().size() == 1) {
            return tag("dl.quantiles", fact(title, unit.apply(spread.max())));
        }
        String noun = StageKind.of(stage.number()) == StageKind.MAP ? "task" : "partition";
        List<Long> peaks = spread.peaks();
        int group = spread.tasksPerPeak();
        return tag(
                "figure",
                tag("figcaption", tag("b", title), muted(unit.apply(spread.sum()), " in all")),
                Svg.chart(
                        title + " of each " + noun,
                        CHART_HEIGHT,
                        IntStream.range(0, peaks.size())
                                .mapToObj(i -> Svg.column(
                                        "rect.bar." + StageGraphChart.tone(job, stage.number()),
                                        i,
                                        Math.max(MIN_COLUMNS, peaks.size()),
                                        (double) peaks.get(i) / spread.max(),
                                        CHART_HEIGHT,
                                        tag(
                                                "title",
                                                noun,
                                                group == 1 ? " " : "s from ",
                                                count((long) i * group),
                                                ": ",
                                                unit.apply(peaks.get(i)))))),
                tag(
                        "small",
                        group == 1 ? "a bar for each " + noun : "a bar for the highest of each " + count(group, noun)),
                tag(
                        "dl.quantiles",
                        fact("min", unit.apply(spread.min())),
                        fact("median", unit.apply(spread.median())),
                        fact("95%", unit.apply(spread.high())),
                        fact("max", unit.apply(spread.max()))));
    }

    /** Writing a map output is timed as spilling, though it is no spill. */
    private String label(WorkKind kind) {
        return kind == WorkKind.SPILLING && stage.counter(AttemptRun.SPILLS) == 0
                ? "writing the shuffle"
                : kind.label();
    }

    /** What a planning task has chosen for some tasks. */
    private String chosen(String counter, String what) {
        return stage.counter(counter) == 0 ? "" : " · " + count(stage.counter(counter), "task") + what;
    }

    private Html work() {
        List<Html> parts = new ArrayList<>();
        List<Html> keys = new ArrayList<>();
        double left = 0;
        for (WorkKind kind : WorkKind.values()) {
            double share = kind.share(stage);
            if (share >= 0.005) {
                parts.add(Svg.box("rect.w" + kind.ordinal(), left, share, 0, 10));
                keys.add(legend("w" + kind.ordinal(), label(kind) + " " + percent(share)));
                left += share;
            }
        }
        return tag(
                "div.work",
                Svg.chart("The tasks' time by kind of work", 10, parts),
                tag("p.legend", keys, legend("track", "starting and reporting " + percent(1 - left))));
    }
}
