package io.rondo.api.io;

/**
 * An attempt that writes to a sink.
 *
 * @param job unique over all clusters and times; at most 64 letters, digits and hyphens
 * @param task the task's number among those of all stages that may write to this sink, from 0
 * @param number the attempt's number, from 1; only one attempt of each task is committed, perhaps not this one
 * @param valueType the class of the values; Object if the program does not show it, as for a named output
 */
public record Attempt(String job, int task, int number, Class<?> valueType) {
    /** A name that no other attempt on this sink has. */
    @Override
    public String toString() {
        return job + "-" + task + "-" + number;
    }
}
