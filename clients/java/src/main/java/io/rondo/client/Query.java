package io.rondo.client;

import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import java.io.Serializable;

/**
 * A program whose result is a dataset, as a lambda. It travels with what it captures, as a {@link PortableProgram}
 * does.
 */
@FunctionalInterface
public interface Query<K, V> extends Serializable {
    /** Describes the job, which may write outputs too, and returns the dataset to keep. */
    Dataset<K, V> define(Plan plan) throws Exception;
}
