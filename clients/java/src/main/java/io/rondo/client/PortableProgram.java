package io.rondo.client;

import io.rondo.api.Plan;
import java.io.Serializable;

/**
 * A program as a lambda. Each task gets a copy of the variables that it captures. These may be what a dataset's values
 * may be, and collections of them; they need not be {@link Serializable}. Static fields are not copied.
 */
@FunctionalInterface
public interface PortableProgram extends Serializable {
    /** Describes the job, on the client and again in each task, like {@link io.rondo.api.Program#define}. */
    void define(Plan plan) throws Exception;
}
