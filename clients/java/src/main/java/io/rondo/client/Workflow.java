package io.rondo.client;

import io.rondo.api.Args;

/**
 * A program of several jobs, which decides by their results how to go on. It runs once, on the client. {@code
 * bin/submit} runs a class that implements it like any program. Each job commits its own outputs.
 */
@FunctionalInterface
public interface Workflow {
    /** Runs the jobs. What they have stored is removed when this method ends. */
    void run(Jobs jobs, Args args) throws Exception;
}
