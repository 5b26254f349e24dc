package io.rondo.web.html;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An element of HTML or SVG. Immutable. No method takes markup as a string, so text cannot reach a page unescaped.
 * Elements and attributes that could run or load something are refused.
 */
public final class Html {
    private static final Set<String> REFUSED = Set.of("script", "style", "iframe", "object", "embed", "base", "link");
    private static final Set<String> WITH_ADDRESS = Set.of("href", "action", "formaction", "src");
    private static final Pattern NAME = Pattern.compile("[a-z][a-zA-Z0-9-]*");

    private final String name;
    private final String attributes;
    private final String content;

    private Html(String name, String attributes, String content) {
        this.name = name;
        this.attributes = attributes;
        this.content = content;
    }

    /**
     * Makes an element.
     *
     * @param selector its name and classes as in CSS: {@code td.number}
     * @param content elements, and lists, streams and optionals of content; null is nothing, and all else is text
     */
    public static Html tag(String selector, Object... content) {
        int dot = selector.indexOf('.');
        StringBuilder inner = new StringBuilder();
        append(inner, Arrays.asList(content));
        Html element = new Html(checked(dot < 0 ? selector : selector.substring(0, dot)), "", inner.toString());
        return dot < 0
                ? element
                : element.with("class", selector.substring(dot + 1).replace('.', ' '));
    }

    /** The same element with a further attribute. An address must be a {@link Url}. */
    public Html with(String attribute, Object value) {
        if (WITH_ADDRESS.contains(attribute.toLowerCase(Locale.ROOT)) && !(value instanceof Url)) {
            throw new IllegalArgumentException(attribute + " takes a Url");
        }
        return new Html(
                name, attributes + " " + checked(attribute) + "=\"" + escaped(value.toString()) + "\"", content);
    }

    private static String checked(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (!NAME.matcher(name).matches() || REFUSED.contains(lower) || lower.startsWith("on")) {
            throw new IllegalArgumentException("pages cannot have " + name);
        }
        return name;
    }

    private static void append(StringBuilder markup, Object content) {
        if (content instanceof Html element) {
            markup.append(element);
        } else if (content instanceof List<?> list) {
            list.forEach(one -> append(markup, one));
        } else if (content instanceof Stream<?> stream) {
            stream.forEachOrdered(one -> append(markup, one));
        } else if (content instanceof Optional<?> optional) {
            optional.ifPresent(one -> append(markup, one));
        } else if (content != null) {
            markup.append(escaped(content.toString()));
        }
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    /** The markup. */
    @Override
    public String toString() {
        return "<" + name + attributes + ">" + (name.equals("input") ? "" : content + "</" + name + ">");
    }
}
