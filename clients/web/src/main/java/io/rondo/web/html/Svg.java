package io.rondo.web.html;

import static io.rondo.web.html.Html.tag;

/** Parts of charts that are as wide as their place. Horizontal positions go from 0 to 1, vertical ones are pixels. */
public final class Svg {
    private Svg() {}

    /** @param description what the chart shows, for those who cannot see it */
    public static Html chart(String description, int height, Object... content) {
        return tag("svg.chart", content)
                .with("height", height)
                .with("role", "img")
                .with("aria-label", description);
    }

    /** @param selector {@code rect} with classes */
    public static Html box(String selector, double left, double width, double top, double height, Object... content) {
        return tag(selector, content)
                .with("x", rounded(100 * left) + "%")
                .with("width", rounded(100 * width) + "%")
                .with("y", rounded(top))
                .with("height", rounded(height));
    }

    /** One of {@code all} columns side by side, filled to {@code share} of the height. Only 0 is invisible. */
    public static Html column(String selector, int index, int all, double share, int height, Object... content) {
        double filled = share > 0 ? Math.max(1.5, share * height) : 0;
        return box(selector, (double) index / all, 1.0 / all, height - filled, filled, content);
    }

    private static double rounded(double value) {
        return Math.round(100 * value) / 100.0;
    }
}
