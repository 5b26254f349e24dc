package io.rondo.spark.shared;

import java.io.IOException;
import org.apache.spark.api.java.function.VoidFunction;

/** A task that tells its executor that a job is over. */
public record JobEnd(String job) implements VoidFunction<Integer> {
    private static final long serialVersionUID = 1L;

    @Override
    public void call(Integer task) throws IOException {
        StageRdd.endJob(job);
    }
}
