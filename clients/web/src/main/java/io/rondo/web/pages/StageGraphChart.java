package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.link;
import static io.rondo.web.html.Widgets.muted;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.table;

import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.web.graph.Edge;
import io.rondo.web.graph.GraphLayout;
import io.rondo.web.graph.GraphLayout.Box;
import io.rondo.web.graph.GraphLayout.Point;
import io.rondo.web.graph.GraphLayout.Route;
import io.rondo.web.html.Html;
import io.rondo.web.html.Url;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Draws the stages from top to bottom, with their steps, and with what flows between them. */
final class StageGraphChart {
    private static final int COLOURS = 5;
    private static final int UNITS_PER_EM = 15;
    private static final int WIDE = 1_200;
    private static final int BOX = 320;

    /** A few stages leave room for boxes that cut fewer names. */
    private static final int WIDE_BOX = 448;

    private static final int FEW_STAGES = 8;
    private static final int MARGIN = 2;
    private static final int CORNER = 4;
    private static final int MAX_STEPS = 7;
    private static final int MAX_LISTED_INPUTS = 20;

    /** Of a box without its steps, and of each step, as {@code pages.css} has them. */
    private static final int FRAME_HEIGHT = 62;

    private static final int STEP_HEIGHT = 17;

    private final JobProfile job;
    private final List<ShownStage> stages;
    private final Map<Integer, ShownStage> byNumber = new HashMap<>();
    private final Map<Edge, StageInput> inputs = new LinkedHashMap<>();

    StageGraphChart(JobProfile job) {
        this.job = job;
        this.stages = ShownStage.all(job);
        stages.forEach(stage -> byNumber.put(stage.spec().number(), stage));
        for (ShownStage stage : stages) {
            for (StageInput input : StageInput.of(stage, byNumber)) {
                boolean labelled = input.kind() != StageInput.Kind.CHOICE
                        && !input.unused()
                        && stage.spec().description().isPresent();
                inputs.put(new Edge(input.from().position(), stage.position(), labelled), input);
            }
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

    /** The server does not know the window, so it draws the graph twice, and the style sheet shows either. */
    Html html() {
        return tag(
                "div",
                drawing("div.wide", layout(stages.size() <= FEW_STAGES ? WIDE_BOX : BOX, WIDE)),
                drawing("div.narrow", layout(BOX, BOX + GraphLayout.MIN_MARGIN)),
                legend(),
                tag("details", tag("summary", "All steps and inputs as a table"), listing()));
    }

    private GraphLayout layout(int box, int width) {
        return GraphLayout.of(
                stages.stream()
                        .map(stage -> FRAME_HEIGHT
                                + STEP_HEIGHT * steps(stage).lines().size())
                        .toList(),
                List.copyOf(inputs.keySet()),
                box,
                width);
    }

    private static StepList steps(ShownStage stage) {
        return StepList.brief(stage.spec(), MAX_STEPS);
    }

    private Html drawing(String selector, GraphLayout layout) {
        int width = layout.width() + 2 * MARGIN;
        int missing = inputs.size() - layout.routes().size();
        return tag(
                selector,
                tag(
                                "svg.graph",
                                layout.routes().stream().map(this::edge),
                                stages.stream()
                                        .map(stage -> node(stage, layout.boxes().get(stage.position()))))
                        .with("viewBox", -MARGIN + " " + -MARGIN + " " + width + " " + (layout.height() + 2 * MARGIN))
                        .with("width", (float) width / UNITS_PER_EM + "em"),
                missing == 0
                        ? null
                        : tag("small", "There is no room for ", count(missing, "edge"), ": see the table below."));
    }

    private Html edge(Route route) {
        StageInput input = inputs.get(route.edge());
        Point end = route.points().get(route.points().size() - 1);
        return tag(
                "g.edge" + (input.unused() ? ".unused" : ""),
                tag("title", input.to().spec().name(), " gets a ", input.text()),
                tag("path." + input.style()).with("d", path(route.points())),
                tag("path.head").with("d", "M" + end.x() + " " + end.y() + "l-4 -8h8z"),
                route.label()
                        .filter(any -> !input.amounts().isEmpty())
                        .map(label -> row(
                                text(
                                        "text",
                                        label.x(),
                                        label.y() + 11,
                                        input.amounts().get(0)),
                                text(
                                        "text",
                                        label.x(),
                                        label.y() + 25,
                                        input.amounts().get(1)))));
    }

    /** With round corners, which tell a turn from a crossing. */
    private static String path(List<Point> points) {
        StringBuilder path = new StringBuilder("M" + pair(points.get(0)));
        for (int i = 1; i < points.size() - 1; i++) {
            Point corner = points.get(i);
            path.append("L" + pair(towards(corner, points.get(i - 1))))
                    .append("Q" + pair(corner) + " " + pair(towards(corner, points.get(i + 1))));
        }
        return path + "L" + pair(towards(points.get(points.size() - 1), points.get(points.size() - 2)));
    }

    private static Point towards(Point from, Point to) {
        return new Point(
                from.x() + CORNER * Integer.signum(to.x() - from.x()),
                from.y() + CORNER * Integer.signum(to.y() - from.y()));
    }

    private static String pair(Point point) {
        return point.x() + " " + point.y();
    }

    private static Html text(String selector, int x, int y, String text) {
        return tag(selector, text).with("x", x).with("y", y);
    }

    /** The text is HTML, since only the browser knows where to cut it. */
    private Html node(ShownStage stage, Box box) {
        Html content = tag(
                "div.stage",
                tag("p", tag("b", stage.title()), stage.failed() ? tag("span.badge.failed", "× failed") : null),
                steps(stage).html(),
                tag(
                        "p.muted",
                        tag("span", stage.spec().name(), " · ", progress(stage)),
                        stage.begun() ? duration(stage.profile().span()) : null));
        Html node = tag(
                        stage.failed() ? "g.failed" : stage.skipped() ? "g.skipped" : "g",
                        tag("title", stage.spec().label()),
                        sized("rect.node", box).with("rx", 10),
                        sized("foreignObject", box, content),
                        bar("track", box, 1),
                        bar(tone(job, stage.spec().number()), box, stage.fraction()))
                .with("transform", "translate(" + box.x() + " " + box.y() + ")");
        return stage.skipped() ? node : link(attempts(stage), node);
    }

    private static Html sized(String selector, Box box, Object... content) {
        return tag(selector, content).with("width", box.width()).with("height", box.height());
    }

    private static String progress(ShownStage stage) {
        return stage.skipped()
                ? "skipped"
                : count(stage.done()) + " / " + count(stage.spec().tasks(), "task");
    }

    private static Html bar(String tone, Box box, double share) {
        return tag("rect." + tone)
                .with("x", 12)
                .with("y", box.height() - 12)
                .with("width", Math.round(share * (box.width() - 24)))
                .with("height", 4)
                .with("rx", 2);
    }

    private Url attempts(ShownStage stage) {
        return Routes.attempts(job.status().job()).with("stage", stage.spec().name());
    }

    /** Explains the lines that the graph has. */
    private Html legend() {
        Map<String, String> meanings = new LinkedHashMap<>();
        inputs.values().forEach(input -> meanings.put(input.style(), input.kind().meaning));
        if (inputs.values().stream().anyMatch(StageInput::unused)) {
            meanings.put("unused", "not used: the join took its other strategy");
        }
        return tag(
                "p.legend.lines",
                meanings.entrySet().stream()
                        .map(line -> tag(
                                "span.key",
                                tag("svg.edge", tag("path." + line.getKey()).with("d", "M0 5h28")),
                                line.getValue())));
    }

    private Html listing() {
        return table(
                List.of("Stage", "Steps", "Inputs"),
                stages.stream().map(stage -> {
                    List<StageInput> all = StageInput.of(stage, byNumber);
                    return row(
                            row(link(attempts(stage), stage.spec().name()), tag("small", progress(stage))),
                            StepList.whole(stage.spec(), stage.profile().counters())
                                    .html(),
                            Stream.concat(
                                    all.stream().limit(MAX_LISTED_INPUTS).map(input -> tag("div", input.text())),
                                    all.size() > MAX_LISTED_INPUTS
                                            ? Stream.of(muted("and ", all.size() - MAX_LISTED_INPUTS, " more"))
                                            : Stream.empty()));
                }),
                "");
    }
}
