package io.rondo.jobmaster.client.submit;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps passwords off the command lines of tasks, and out of a cluster's journal, which has each job's arguments and settings. */
final class ExposedPasswords {
    private static final String WAY_ON = " Have the job read it from a variable or a file, as a function given to"
            + " Jdbc.password can: see docs/reference/databases.md#passwords.";

    private ExposedPasswords() {}

    /** Throws USER {@code password-exposed}, unless the settings accept that. */
    static void refuse(List<String> arguments, Map<String, String> settings, boolean journaled) {
        Warnings.Watch accepting = Warnings.watch(settings);
        try (accepting) {
            refuse(
                    Passwords.firstIn(new TaskRequests(settings).javaOptions(false)),
                    "The setting " + SettingKey.TASK_JAVA_OPTIONS.key(),
                    "every user of the machine could read on the command lines of tasks");
            if (journaled) {
                String stored = "the cluster would store with the job";
                refuse(Passwords.firstIn(arguments), "An argument", stored);
                settings.forEach(
                        (key, value) -> refuse(Passwords.firstIn(List.of(key + "=" + value)), "A setting", stored));
            }
        }
    }

    private static void refuse(Optional<String> found, String place, String consequence) {
        found.ifPresent(name -> Warnings.refuse(
                Finding.PASSWORD_EXPOSED, place + " has a secret (" + name + "), which " + consequence + "." + WAY_ON));
    }
}
