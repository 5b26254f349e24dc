package io.rondo.base.rpc;

import java.util.Locale;

/** The role of a process. A certificate proves it, or on loopback the role's secret. */
public enum PeerRole {
    CLIENT,
    WORKER,
    /** The process that runs user code. Its credential is valid for one job. */
    TASK,
    /** The web server. It reads the store in the name of its callers. */
    WEB,
    STORAGE,
    MASTER;

    /** The name in files, certificates and messages. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the process has a certificate in the name of a person. */
    public boolean isClientOrTask() {
        return this == CLIENT || this == TASK;
    }

    /** Whether the store's permissions apply to the process. */
    public boolean actsForPeople() {
        return isClientOrTask() || this == WEB;
    }
}
