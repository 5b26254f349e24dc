package io.rondo.engine.planner;

import java.util.Optional;

/** Tells users what to do when their code needs a class that is in none of the job's jars. */
public final class MissingClass {
    private static final int MAX_CAUSES = 20;

    private MissingClass() {}

    /** Names the missing class and the option that adds libraries. Empty if the failure has another cause. */
    public static Optional<String> advice(Throwable failure) {
        Throwable at = failure;
        for (int i = 0; i < MAX_CAUSES && at != null; i++) {
            if (isMissing(at)) {
                String name = at.getMessage().replace('/', '.').replaceFirst(" .*", "");
                return Optional.of("There is no class " + name
                        + " in the job's jars. Give the libraries that the program needs with --libjars.");
            }
            at = at.getCause();
        }
        return Optional.empty();
    }

    /** A class whose static initialiser has failed is there, although the JVM throws the same error for it. */
    private static boolean isMissing(Throwable e) {
        return (e instanceof NoClassDefFoundError || e instanceof ClassNotFoundException)
                && e.getMessage() != null
                && !e.getMessage().startsWith("Could not initialize class");
    }
}
