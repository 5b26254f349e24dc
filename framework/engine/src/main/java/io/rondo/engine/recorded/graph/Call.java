package io.rondo.engine.recorded.graph;

import java.util.Objects;

/**
 * A call of the API in the program's source. It is for display, and no part of a plan's fingerprint.
 *
 * @param verb the method's name, such as {@code filter}
 * @param subject the name of the mapper's or reducer's class, or empty
 * @param file such as {@code Sales.java}; empty if it is not known
 * @param line 0 if it is not known
 */
public record Call(String verb, String subject, String file, int line) {
    /** Written out, since the JVM takes milliseconds to link those of a record, and every start needs these. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Call that
                && Objects.equals(verb, that.verb)
                && Objects.equals(subject, that.subject)
                && Objects.equals(file, that.file)
                && line == that.line;
    }

    @Override
    public int hashCode() {
        return Objects.hash(verb, subject, file, line);
    }
}
