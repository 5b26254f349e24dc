package io.rondo.web.pages;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.web.html.Url;
import java.util.Map;

/** The parameters of a request for a page. */
public record Parameters(Map<String, String> values) {
    /** Empty if it is not given. */
    public String text(String name) {
        return values.getOrDefault(name, "").strip();
    }

    /** Throws USER {@code bad-filter} unless it is empty or a number from 0 on. */
    int number(String name, int otherwise) {
        if (!text(name).matches("\\d{0,9}")) {
            throw RondoException.user(
                    ErrorCode.BAD_FILTER, "The " + name + " must be a whole number, not " + text(name) + ".");
        }
        return text(name).isEmpty() ? otherwise : Integer.parseInt(text(name));
    }

    /** The number of the wanted page, from 1 on. */
    public int page() {
        return Math.max(1, number("page", 1));
    }

    /** Passes these parameters on to an address. */
    public Url keptIn(Url target, String... names) {
        Url url = target;
        for (String name : names) {
            url = url.with(name, text(name));
        }
        return url;
    }
}
