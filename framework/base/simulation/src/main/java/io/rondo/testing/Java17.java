package io.rondo.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** The Java for Spark before 4.2 and Hadoop before 3.4.3, which do not run on Java 25. */
public final class Java17 {
    private Java17() {}

    /** Skips the test unless {@code JAVA_17_HOME} names one, as {@code .ci/programs.sh} makes it do. */
    public static String home() {
        String home = System.getenv("JAVA_17_HOME");
        assumeTrue(home != null, "JAVA_17_HOME is not set");
        return home;
    }

    public static String command() {
        return Path.of(home(), "bin", "java").toString();
    }
}
