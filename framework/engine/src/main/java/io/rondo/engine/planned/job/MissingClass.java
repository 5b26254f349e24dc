package io.rondo.engine.planned.job;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells users what to do when their code needs a class or member that is not there. */
public final class MissingClass {
    private static final int MAX_CAUSES = 20;

    /** A class that comes with Rondo, so that no library of the job can supply it. */
    private static final String OF_RONDO =
            "io\\.rondo\\.(api|plan|engine|client|formats|base|coordination|dfs|jobmaster|commit|worker)\\.[\\w.$]+";

    private static final Pattern NAMES_RONDO = Pattern.compile(OF_RONDO);

    private static final String COMPILE_AGAIN = " Compile the job and its libraries against this version of Rondo;"
            + " docs/operate/upgrade.md lists what has changed.";

    private static final Pattern CLASS_VERSION = Pattern.compile("more recent .*?class file version (\\d+)");

    /** Java 17 writes class files of version 61. */
    private static final int CLASS_VERSION_OFFSET = 44;

    private MissingClass() {}

    /** Names what is missing and the remedy. Empty if the failure has another cause. */
    public static Optional<String> advice(Throwable failure) {
        return ofOtherVersion(failure)
                .or(() -> causes(failure)
                        .filter(MissingClass::isMissing)
                        .findFirst()
                        .map(e -> "There is no class " + missingName(e)
                                + " in the job's jars. Give the libraries that the program needs with --libjars."));
    }

    /** The advice for code that does not link with Rondo's classes or this Java. Empty if the failure has another cause. */
    public static Optional<String> ofOtherVersion(Throwable failure) {
        return causes(failure)
                .filter(e -> e instanceof LinkageError && e.getMessage() != null)
                .flatMap(e -> mismatch(e).stream())
                .findFirst();
    }

    private static Optional<String> mismatch(Throwable e) {
        Matcher version = CLASS_VERSION.matcher(e.getMessage());
        if (e instanceof UnsupportedClassVersionError && version.find()) {
            int needed = Integer.parseInt(version.group(1)) - CLASS_VERSION_OFFSET;
            int running = Runtime.version().feature();
            return Optional.of(missingName(e) + " needs Java " + needed + ", but the job runs on Java " + running
                    + ". Run Rondo and its workers on Java " + needed + ", or write and compile the job for Java "
                    + running + ".");
        }
        if (e instanceof NoClassDefFoundError) {
            if (isMissing(e) && missingName(e).equals("io.rondo.mapreduce.HadoopFormats")) {
                return Optional.of("HadoopFormats is not available here: it needs io.rondo:rondo-mapreduce."
                        + " Add that to the class path, or run the program with bin/submit.");
            }
            return isMissing(e) && missingName(e).matches(OF_RONDO)
                    ? lacks("class " + missingName(e))
                    : Optional.empty();
        }
        String message = e.getMessage().replace('/', '.');
        if (e instanceof NoSuchFieldError && !message.contains(".")) { // Java 17 does not name the field's class
            return Optional.of("The job uses a field " + message + " that this version of Rondo, or of a library, does"
                    + " not have. Compile the job against the versions that it runs with.");
        }
        if (e instanceof NoSuchMethodError) {
            String method = message.replace("'", "");
            return method.matches("(\\S+ )?" + OF_RONDO + "(<init>)?\\(.*")
                    ? lacks("method " + method)
                    : Optional.empty();
        }
        // The JVM's text for a VerifyError goes on with a listing of the bytecode.
        String reason = message.split("\\s*(Current Frame|Bytecode):")[0].replaceAll("\\s+", " ");
        return NAMES_RONDO.matcher(reason).find() && !(e instanceof ExceptionInInitializerError)
                ? Optional.of(
                        "The job's classes do not fit those of this version of Rondo (" + reason + ")." + COMPILE_AGAIN)
                : Optional.empty();
    }

    private static Optional<String> lacks(String what) {
        return Optional.of("The job uses the " + what + ", which this version of Rondo does not have." + COMPILE_AGAIN);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    private static String missingName(Throwable e) {
        return e.getMessage().replace('/', '.').replaceFirst(" .*", "");
    }

    /** A class whose static initialiser has failed is there, although the JVM throws the same error for it. */
    private static boolean isMissing(Throwable e) {
        return (e instanceof NoClassDefFoundError || e instanceof ClassNotFoundException)
                && e.getMessage() != null
                && !e.getMessage().startsWith("Could not initialize class");
    }
}
