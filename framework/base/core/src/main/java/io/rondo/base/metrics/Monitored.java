package io.rondo.base.metrics;

import java.util.Optional;

/** A part of a daemon that has metrics, and may have a say in its health. Nothing is read unless somebody asks. */
public interface Monitored {
    /** Adds the current values. May block or throw: the scrape then goes on without this part. */
    void read(Readings out) throws Exception;

    /**
     * Why the daemon cannot do its work; empty if it can. Must not block. Strangers see the text, so it names no
     * host, path or person.
     */
    default Optional<String> problem() {
        return Optional.empty();
    }
}
