package io.rondo.mine;

/** A job's service, whose class may be in the jars of both the engine and the job. */
public interface Service {
    /** The job's provider. */
    final class Provider implements Service {}

    /** The engine's provider. */
    final class EnginesProvider implements Service {}
}
