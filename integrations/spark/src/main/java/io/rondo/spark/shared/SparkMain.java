package io.rondo.spark.shared;

import java.lang.reflect.Constructor;
import java.util.stream.Stream;
import org.apache.spark.SparkUserAppException;

/**
 * The main class for {@code spark-submit}. Its arguments are those of {@code bin/submit}. It returns or throws, since
 * YARN takes a driver that ends its process for failed, and runs it again.
 */
public final class SparkMain {
    /** Set by {@code bin/submit}, which ends as with every engine, whatever threads a program has left. */
    public static final String OWN_PROCESS = "io.rondo.spark.own-process";

    private SparkMain() {}

    public static void main(String[] args) throws Exception {
        run("io.rondo.cli.SubmitCommand", "submit", args);
    }

    /** @param hosted the method of {@code DriverCommand} that runs the command without ending the process */
    static void run(String command, String hosted, String[] args) throws Exception {
        Thread.currentThread().setContextClassLoader(EngineLoader.INSTANCE);
        String[] all =
                Stream.concat(Stream.of("--engine", "spark"), Stream.of(args)).toArray(String[]::new);
        if (Boolean.getBoolean(OWN_PROCESS)) {
            call(command, "main", all);
        } else {
            int exitCode = (Integer) call("io.rondo.spark.DriverCommand", hosted, all);
            if (exitCode != 0) {
                throw failure(exitCode);
            }
        }
    }

    private static Object call(String type, String method, String[] args) throws ReflectiveOperationException {
        return EngineLoader.INSTANCE
                .loadClass(type)
                .getMethod(method, String[].class)
                .invoke(null, (Object) args);
    }

    /** What spark-submit and YARN turn into an exit code. Later versions of Spark take a cause too. */
    private static Exception failure(int exitCode) throws ReflectiveOperationException {
        Constructor<?> constructor = SparkUserAppException.class.getConstructors()[0];
        return (Exception)
                (constructor.getParameterCount() == 1
                        ? constructor.newInstance(exitCode)
                        : constructor.newInstance(exitCode, null));
    }
}
