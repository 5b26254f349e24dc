package io.rondo.web.html;

import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.link;

import io.rondo.base.net.HttpReply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.stream.Stream;

/**
 * A whole page. It contains its style and script, so it takes one request, and its policy allows these two by their
 * hashes and nothing else.
 *
 * @param area null if the page belongs to none
 * @param live whether the browser keeps it up to date
 */
public record Page(Area area, String title, boolean live, Html main) {
    /** Null if the classes are not in Rondo's own jar. */
    private static final String VERSION = Page.class.getPackage().getImplementationVersion();

    private static final String STYLE = resource("pages.css");
    private static final String SCRIPT = resource("pages.js");
    private static final String POLICY = "default-src 'none'; style-src " + hash(STYLE) + "; script-src " + hash(SCRIPT)
            + "; img-src data:; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /** @param content as for {@link Html#tag} */
    public static Page of(Area area, String title, boolean live, Object... content) {
        return new Page(area, title, live, tag("main", content));
    }

    public HttpReply reply(int status) {
        String document = "<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\">"
                + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
                + "<link rel=\"icon\" href=\"data:,\">" + tag("title", title, " · Rondo") + "<style>" + STYLE
                + "</style></head><body>"
                + header()
                + tag("div.failed").with("id", "stale").with("role", "alert").with("hidden", "")
                + main.with("id", "main").with("data-live", live) + "<script>" + SCRIPT
                + "</script></body></html>\n";
        return HttpReply.text(status, "text/html; charset=utf-8", document).with("Content-Security-Policy", POLICY);
    }

    private Html header() {
        return tag(
                "header",
                tag("a.skip", "Skip to content").with("href", Url.anchor("main")),
                tag("span.brand", "Rondo", VERSION == null ? null : tag("small", VERSION)),
                tag(
                        "nav",
                        Stream.of(Area.values())
                                .map(one -> link(one.url(), one.title())
                                        .with("aria-current", one == area ? "page" : "false"))),
                tag(
                        "div.switches",
                        tag("button", "Live")
                                .with("id", "live")
                                .with("title", "Pause or resume updates (p)")
                                .with("hidden", ""),
                        tag("button", "Theme")
                                .with("id", "theme")
                                .with("title", "Light or dark (t)")
                                .with("hidden", "")));
    }

    private static String resource(String name) {
        try (InputStream in = Page.class.getResourceAsStream(name)) {
            // Browsers compute the hash after they have dropped carriage returns.
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String text) {
        try {
            return "'sha256-"
                    + Base64.getEncoder()
                            .encodeToString(
                                    MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)))
                    + "'";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
