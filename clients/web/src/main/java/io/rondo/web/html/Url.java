package io.rondo.web.html;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An address on this server. All its parts are encoded, so it cannot lead elsewhere. Immutable. */
public final class Url {
    private final String text;

    private Url(String text) {
        this.text = text;
    }

    /** The path with these names; empty ones are left out. */
    public static Url of(String... names) {
        return new Url(Stream.of(names)
                .filter(name -> !name.isEmpty())
                .map(Url::encoded)
                .collect(Collectors.joining("/", "/", "")));
    }

    /** The element with this id on the same page. */
    public static Url anchor(String id) {
        return new Url("#" + encoded(id));
    }

    /** Adds a parameter, unless its value is empty. */
    public Url with(String parameter, Object value) {
        return value.toString().isEmpty()
                ? this
                : new Url(
                        text + (text.contains("?") ? "&" : "?") + encoded(parameter) + "=" + encoded(value.toString()));
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return text;
    }
}
