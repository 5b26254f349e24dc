package io.rondo.minicluster.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * For JUnit 5 test classes: starts one minicluster for all tests of the class and passes it to parameters of type
 * {@code MiniCluster}, and its client to those of type {@code Rondo}.
 * Files and settings of a single job are in its {@link io.rondo.api.local.TestJob}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(MiniClusterExtension.class)
public @interface MiniClusterTest {
    int masters() default 1;

    int nodes() default 1;

    int workers() default 1;

    /** Settings of the engine for the cluster and all its jobs, each as {@code -D} has it: {@code rondo.slots=4}. */
    String[] settings() default {};

    /**
     * Whether the class shares its cluster with all others that set this and ask for the same daemons and settings.
     * That saves a start for each class. The tests must then use paths of their own in the store, and must not stop
     * daemons. The cluster is closed after the last test of the run, by JUnit 5.13 or newer.
     */
    boolean shared() default false;
}
