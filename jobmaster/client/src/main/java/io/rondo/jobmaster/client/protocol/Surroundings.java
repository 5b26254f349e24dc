package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.job.Captures;
import java.io.File;
import java.util.List;
import java.util.Optional;

/**
 * What a job's own code takes from the submitter's process. Only a process of its tasks knows whether it has the same, so each checks
 * that before it runs a step. No variable or property is sent along, since they hold secrets.
 *
 * @param addsToTarget whether the code uses the default zone, and the job's rows will lie beside earlier ones
 */
public record Surroundings(List<Use> uses, boolean addsToTarget) {
    /** Add new ones last. */
    public enum Kind {
        VARIABLE,
        PROPERTY,
        RELATIVE_PATH,
        TIME_ZONE,
        CHARACTER_SET,
        /** All of the locale, as code sees it that asks for the locale or its currency. */
        LOCALE,
        /** The locale as far as it shows in numbers and dates. */
        FORMATS,
        /** The locale as far as it shows in upper and lower case. */
        CASE;

        /** What this process has of a variable, a property or a path. Of a path, only its existence counts. */
        public Optional<String> valueHere(String name) {
            return switch (this) {
                case VARIABLE -> Optional.ofNullable(System.getenv(name));
                case PROPERTY -> Optional.ofNullable(name.isEmpty() ? null : System.getProperty(name));
                case RELATIVE_PATH -> Optional.of(name).filter(path -> new File(path).exists());
                default -> Optional.empty();
            };
        }
    }

    /**
     * @param name empty for a default of the JVM, whose value is in the job's settings
     * @param place such as {@code Sales.java:12}
     * @param digest of the submitter's value, by {@link Captures#digest}
     */
    public record Use(Kind kind, String name, String place, long digest) {}
}
