package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.web.html.Html.tag;

import io.rondo.jobmaster.client.protocol.StageDescription;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.StepDescription;
import io.rondo.web.html.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The steps of a stage, each with its line in the program. A stage without a description has only their verbs. */
record StepList(List<Html> lines) {
    /** @param counters of the stage or of an attempt, for the rows of each step */
    static StepList whole(StageSpec stage, Map<String, Long> counters) {
        return of(stage, stage.described(), StepDescription::explained, counters);
    }

    /** With short names, and at most {@code max} steps. */
    static StepList brief(StageSpec stage, int max) {
        return of(
                stage,
                stage.described().limitedTo(max),
                step -> step.note().isEmpty() ? step.brief() : step.brief() + " (" + step.note() + ")",
                Map.of());
    }

    private static StepList of(
            StageSpec stage,
            StageDescription description,
            Function<StepDescription, String> text,
            Map<String, Long> counters) {
        List<Html> lines = new ArrayList<>();
        for (StepDescription step : description.steps()) {
            lines.add(tag(
                    "li",
                    tag("span", text.apply(step)),
                    " ",
                    tag("code", step.location()),
                    counters.isEmpty()
                            ? null
                            : tag("b.rows", " ", step.rows(counters).map(rows -> count(rows, "row")))));
        }
        if (lines.isEmpty()) {
            lines.add(tag("li", tag("span", stage.steps())));
        } else if (description.omitted() > 0) {
            lines.add(lines.size() - 1, tag("li.muted", "… ", count(description.omitted(), "more step")));
        }
        return new StepList(lines);
    }

    Html html() {
        return tag("ol.steps", lines);
    }
}
