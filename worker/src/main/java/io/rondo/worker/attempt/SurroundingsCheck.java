package io.rondo.worker.attempt;

import io.rondo.base.config.JvmDefaults;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.job.Captures;
import io.rondo.jobmaster.client.protocol.Surroundings;
import io.rondo.jobmaster.client.protocol.Surroundings.Use;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;

/** Refuses a job whose code would find other {@link Surroundings} in this process than in the submitter's. */
record SurroundingsCheck(Surroundings used, Captures digests, JvmDefaults submitter) {
    private static final String AS_ARGUMENT =
            " Give the value as an argument, as in --NAME=VALUE for args.named, or with"
                    + " -D NAME=VALUE for TaskContext.settings(). Set a secret where the tasks run instead.";

    /** What Java makes of the locales C and C.UTF-8. */
    private static final List<String> OF_POSIX = List.of("en", "en-US", "und");

    private static final String OWN_CASE_RULES = "(tr|az|lt)(-.*)?";

    void require() {
        for (Use use : used.uses()) {
            String locale = Locale.getDefault().toLanguageTag();
            String formats = Locale.getDefault(Locale.Category.FORMAT).toLanguageTag();
            switch (use.kind()) {
                case VARIABLE -> requireValue(use, "the environment variable ", AS_ARGUMENT);
                case PROPERTY -> requireValue(use, "the system property ", AS_ARGUMENT);
                case RELATIVE_PATH ->
                    requireValue(
                            use,
                            "the relative path ",
                            " Give an absolute path that every task sees, or submit the file with --files and open it in a step with"
                                    + " TaskContext.file.");
                case TIME_ZONE -> requireZone(use);
                case CHARACTER_SET ->
                    requireDefault(
                            use,
                            "character set",
                            submitter.charset(),
                            Charset.defaultCharset().name());
                case LOCALE -> requireDefault(use, "locale", submitter.locale(), locale);
                case FORMATS -> {
                    if (!OF_POSIX.containsAll(List.of(submitter.formats(), formats))) {
                        requireDefault(use, "locale", submitter.formats(), formats);
                    }
                }
                case CASE -> {
                    if (submitter.locale().matches(OWN_CASE_RULES) || locale.matches(OWN_CASE_RULES)) {
                        requireDefault(use, "locale", submitter.locale(), locale);
                    }
                }
            }
        }
    }

    private void requireValue(Use use, String what, String advice) {
        Optional<String> here = use.kind().valueHere(use.name());
        if (here.isEmpty() || digests.digest(use.name(), here.get()) != use.digest()) {
            Warnings.refuse(
                    Finding.TASKS_LACK_VALUE,
                    uses(use, what + use.name())
                            + (here.isEmpty()
                                    ? ", which the submitter has and the tasks lack."
                                    : ", which has another value where the tasks run.")
                            + advice);
        }
    }

    /** @param given empty if the job's options have chosen it */
    private static void requireDefault(Use use, String what, String given, String here) {
        if (!given.isEmpty() && !given.equals(here)) {
            Warnings.refuse(
                    Finding.TASKS_LACK_VALUE,
                    uses(use, "the default " + what) + ", which is " + given
                            + " at the submitter. Its tasks run in a JVM that has " + here
                            + " and cannot be given another. Name the " + what + " in the code.");
        }
    }

    private void requireZone(Use use) {
        String here = TimeZone.getDefault().getID();
        String ofWorker = System.getProperty(JvmDefaults.ZONE_OF_WORKER, here);
        if (!isSubmitters(here)) {
            requireDefault(use, "time zone", submitter.zone(), here);
        } else if (used.addsToTarget() && !isSubmitters(ofWorker)) {
            Warnings.refuse(
                    Finding.ZONE_AMBIGUOUS,
                    uses(use, "the default time zone") + ", which is " + submitter.zone() + " at the submitter and "
                            + ofWorker
                            + " on a worker. The job adds to a target whose rows may be in either. Name their zone in the code, or add "
                            + JvmDefaults.ZONE_OPTION + "ZONE to the setting rondo.task-java-options.");
        }
    }

    /** A zone may have several names, as UTC has. */
    private boolean isSubmitters(String zone) {
        return submitter.zone().isEmpty()
                || submitter.zone().equals(zone)
                || TimeZone.getTimeZone(zone)
                        .toZoneId()
                        .getRules()
                        .equals(TimeZone.getTimeZone(submitter.zone())
                                .toZoneId()
                                .getRules());
    }

    private static String uses(Use use, String what) {
        return "The code at " + use.place() + " uses " + what;
    }
}
