package io.rondo.spark.shared;

import java.util.stream.Stream;

/** The main class for {@code spark-submit}. Its arguments are those of {@code bin/submit}. */
public final class SparkMain {
    private SparkMain() {}

    public static void main(String[] args) throws ReflectiveOperationException {
        Thread.currentThread().setContextClassLoader(EngineLoader.INSTANCE);
        String[] all =
                Stream.concat(Stream.of("--engine", "spark"), Stream.of(args)).toArray(String[]::new);
        EngineLoader.INSTANCE
                .loadClass("io.rondo.cli.SubmitCommand")
                .getMethod("main", String[].class)
                .invoke(null, (Object) all);
    }
}
