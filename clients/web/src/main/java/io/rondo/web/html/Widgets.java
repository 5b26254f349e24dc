package io.rondo.web.html;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.web.html.Html.tag;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The parts of which pages are made. Content is as for {@link Html#tag}; tones are classes of {@code pages.css}. */
public final class Widgets {
    private Widgets() {}

    public static Html link(Url target, Object... content) {
        return tag("a", content).with("href", target);
    }

    public static Html muted(Object... content) {
        return tag("span.muted", content);
    }

    public static Html section(String id, Object heading, Object... content) {
        return tag("section", tag("h2", heading), Arrays.asList(content)).with("id", id);
    }

    public static Html notice(String tone, Object... content) {
        return tag("div.notice." + tone, content);
    }

    /** A state as a word on its colour. */
    public static Html badge(Enum<?> state) {
        String name = state.name().toLowerCase(Locale.ROOT);
        return tag("span.badge." + name, name.replace('_', ' '));
    }

    /** A moment in UTC, which the script shows in the visitor's zone. */
    public static Html time(long millis) {
        Instant moment = Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
        return tag("time", moment).with("datetime", moment);
    }

    /** A row of tiles, each made by {@link #fact}. */
    public static Html facts(Object... facts) {
        return tag("dl.facts", facts);
    }

    public static Html fact(String name, Object... value) {
        return tag("div", tag("dt", name), tag("dd", value));
    }

    /** A bar that is filled to a share from 0 to 1, with a text that says the same. */
    public static Html meter(String tone, double share, String text) {
        return tag(
                "span.meter",
                tag("svg", Svg.box("rect." + tone, 0, Math.min(1, share), 0, 8)).with("aria-hidden", true),
                tag("span", text));
    }

    public static Html legend(String tone, String text) {
        return tag("span.key", tag("i." + tone), text);
    }

    /** The cells of a row for {@link #table}. */
    public static List<Object> row(Object... cells) {
        return Arrays.asList(cells);
    }

    /**
     * A table, whose rows become cards on a narrow screen.
     *
     * @param headings one that begins with {@code #} is that of numbers
     * @param ifEmpty the sentence that stands for a table without rows
     */
    public static Html table(List<String> headings, Stream<List<Object>> rows, String ifEmpty) {
        List<Html> body = rows.map(cells -> tag(
                        "tr",
                        IntStream.range(0, cells.size())
                                .mapToObj(i -> cell("td", headings.get(i), cells.get(i))
                                        .with("data-label", label(headings.get(i))))))
                .toList();
        return body.isEmpty()
                ? tag("p.empty", ifEmpty)
                : tag(
                        "div.scroll",
                        tag(
                                headings.size() > 2 ? "table.cards" : "table.pairs",
                                tag(
                                        "thead",
                                        tag(
                                                "tr",
                                                headings.stream().map(heading -> cell("th", heading, label(heading))))),
                                tag("tbody", body)));
    }

    private static Html cell(String name, String heading, Object content) {
        return tag(heading.startsWith("#") ? name + ".number" : name, content);
    }

    private static String label(String heading) {
        return heading.replace("#", "");
    }

    /** A form whose fields become the parameters of its target. */
    public static Html form(Url target, Object... fields) {
        return tag("form", Arrays.asList(fields), tag("button", "Filter"))
                .with("action", target)
                .with("role", "search");
    }

    public static Html field(String label, String parameter, String value) {
        return tag(
                "label",
                label,
                tag("input")
                        .with("type", "search")
                        .with("name", parameter)
                        .with("value", value)
                        .with("autocapitalize", "off"));
    }

    /** A field that the browser sends only if it is empty or has a whole number. */
    public static Html numberField(String label, String parameter, String value) {
        return tag(
                "label",
                label,
                tag("input")
                        .with("type", "number")
                        .with("min", 0)
                        .with("max", 999_999_999)
                        .with("name", parameter)
                        .with("value", value));
    }

    /** A choice among values, of which the empty one is shown as "all". */
    public static Html select(String label, String parameter, String chosen, Stream<String> values) {
        return select(label, parameter, chosen, values, UnaryOperator.identity());
    }

    /** The same with a text for each value. */
    public static Html select(
            String label, String parameter, String chosen, Stream<String> values, UnaryOperator<String> texts) {
        return tag(
                "label",
                label,
                tag("select", values.map(value -> {
                            Html option = tag("option", value.isEmpty() ? "all" : texts.apply(value))
                                    .with("value", value);
                            return value.equalsIgnoreCase(chosen) ? option.with("selected", "") : option;
                        }))
                        .with("name", parameter));
    }

    /** The links to the neighbours of a page, which counts from 1. */
    public static Html pager(Url first, int page, int pages, String total) {
        return tag(
                "p.pager",
                muted(total, pages > 1 ? ", page " + page + " of " + count(pages) : ""),
                page > 1 ? link(first.with("page", page - 1), "← Previous") : null,
                page < pages ? link(first.with("page", page + 1), "Next →").with("rel", "next") : null);
    }
}
