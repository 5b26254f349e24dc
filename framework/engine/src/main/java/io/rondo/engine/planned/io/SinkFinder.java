package io.rondo.engine.planned.io;

import io.rondo.api.Internal;
import io.rondo.api.io.Sink;
import java.util.List;

/** A source or sink whose database or catalog can finish a dead run, whatever tables and records that run had. */
public interface SinkFinder {
    /**
     * Sinks that can only publish and clean, or none if the name is not one of this database or catalog.
     *
     * @param participant as {@link Participant#name}
     */
    @Internal
    List<? extends Sink<?, ?>> sinksOf(String participant);
}
