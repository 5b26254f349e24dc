package io.rondo.web.html;

import java.util.Locale;

/** The entries of the navigation bar. */
public enum Area {
    JOBS,
    QUEUES,
    WORKERS,
    STORE,
    FILES;

    public Url url() {
        return Url.of(name().toLowerCase(Locale.ROOT));
    }

    String title() {
        return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
    }
}
