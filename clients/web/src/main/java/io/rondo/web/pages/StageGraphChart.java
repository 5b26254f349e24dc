package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.link;

import io.rondo.base.text.Excerpt;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageProfile;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.web.html.Html;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws the stages from left to right, each one column after the last that it depends on. */
final class StageGraphChart {
    private static final int WIDTH = 216;
    private static final int HEIGHT = 88;
    private static final int COLUMN = WIDTH + 52;
    private static final int ROW = HEIGHT + 20;
    private static final int COLOURS = 5;
    private static final int UNITS_PER_EM = 15;

    private final JobProfile job;
    private final Map<Integer, Corner> corners = new HashMap<>();

    private record Corner(int x, int y) {}

    StageGraphChart(JobProfile job) {
        this.job = job;
        Map<Integer, Integer> rows = new HashMap<>();
        for (StageSpec stage : job.submission().stages()) {
            int x = inputs(stage)
                    .mapToInt(input -> corners.get(input).x() + COLUMN)
                    .max()
                    .orElse(1);
            corners.put(stage.number(), new Corner(x, 1 + ROW * (rows.merge(x, 1, Integer::sum) - 1)));
        }
    }

    /** The class that gives a stage the same colour in all charts. */
    static String tone(JobProfile job, int stage) {
        for (int i = 0; i < job.stages().size(); i++) {
            if (job.stages().get(i).number() == stage) {
                return "c" + i % COLOURS;
            }
        }
        return "other";
    }

    private static Stream<Integer> inputs(StageSpec stage) {
        return Stream.concat(stage.reads().stream(), stage.awaits().stream());
    }

    Html html() {
        List<StageSpec> stages = job.submission().stages();
        int width = corners.values().stream().mapToInt(Corner::x).max().orElse(0) + WIDTH + 2;
        int height = corners.values().stream().mapToInt(Corner::y).max().orElse(0) + ROW - 6;
        return tag(
                "div.scroll",
                tag(
                                "svg.graph",
                                stages.stream().flatMap(stage -> inputs(stage).map(input -> edge(input, stage))),
                                IntStream.range(0, stages.size()).mapToObj(this::node))
                        .with("viewBox", "0 0 " + width + " " + height)
                        .with("width", width / UNITS_PER_EM + "em"));
    }

    /** An edge that passes other columns runs in the gap below its row, where no stage hides it. */
    private Html edge(int input, StageSpec stage) {
        Corner from = corners.get(input);
        Corner to = corners.get(stage.number());
        int gap = COLUMN - WIDTH;
        int detour = to.x() - from.x() > COLUMN ? ROW / 2 : 0;
        String path = "M" + (from.x() + WIDTH) + " " + (from.y() + HEIGHT / 2)
                + (detour == 0 ? "" : curve(gap, detour) + "H" + (to.x() - gap))
                + curve(gap - 10, to.y() - from.y() - detour) + "h8m-6 -5l6 5l-6 5";
        boolean reads = stage.reads().contains(input);
        return tag(
                        reads ? "path" : "path.awaits",
                        tag(
                                "title",
                                StageKind.nameOf(stage.number()),
                                reads ? " reads " : " waits for ",
                                StageKind.nameOf(input)))
                .with("d", path);
    }

    private static String curve(int right, int down) {
        return "c" + right / 2 + " 0 " + right / 2 + " " + down + " " + right + " " + down;
    }

    private Html node(int position) {
        StageSpec spec = job.submission().stages().get(position);
        StageProfile stage = job.stages().get(position);
        // Jobs that ended under earlier versions have no status for each stage.
        Optional<StageStatus> status =
                job.status().stages().stream().skip(position).findFirst();
        boolean skipped = status.filter(StageStatus::skipped).isPresent();
        int done = status.map(known -> known.progress().done()).orElse(stage.finished());
        Html box = tag(
                        skipped ? "g.skipped" : "g",
                        tag("title", spec.steps()),
                        tag("rect.node")
                                .with("width", WIDTH)
                                .with("height", HEIGHT)
                                .with("rx", 10),
                        text("text.name", 24, stage.name()),
                        tag("text.end", stage.ended() == 0 ? "" : duration(stage.span()))
                                .with("x", WIDTH - 14)
                                .with("y", 24),
                        text("text", 43, Excerpt.shortened(spec.steps(), 25)),
                        text("text", 61, skipped ? "skipped" : count(done) + " / " + count(spec.tasks(), "task")),
                        bar("track", 1),
                        bar(tone(job, spec.number()), (double) done / Math.max(1, spec.tasks())))
                .with(
                        "transform",
                        "translate(" + corners.get(spec.number()).x() + " "
                                + corners.get(spec.number()).y() + ")");
        return skipped ? box : link(Routes.attempts(job.status().job()).with("stage", stage.name()), box);
    }

    private static Html text(String selector, int y, String text) {
        return tag(selector, text).with("x", 14).with("y", y);
    }

    private static Html bar(String tone, double share) {
        return tag("rect." + tone)
                .with("x", 14)
                .with("y", 70)
                .with("width", Math.round(share * (WIDTH - 28)))
                .with("height", 6)
                .with("rx", 3);
    }
}
