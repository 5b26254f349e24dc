package io.rondo.base.config;

import java.nio.file.Path;

/** The directory of a user's settings, certificates and records of runs. */
public final class UserHome {
    private UserHome() {}

    /** The directory that the variable {@code RONDO_USER_HOME} names, or else {@code ~/.rondo}. It need not exist. */
    public static Path directory() {
        String named = System.getenv("RONDO_USER_HOME");
        return named == null || named.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".rondo")
                : Path.of(named).toAbsolutePath();
    }
}
