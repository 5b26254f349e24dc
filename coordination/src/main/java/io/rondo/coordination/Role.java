package io.rondo.coordination;

/** The two elected roles, each with its own election, epoch and journal. */
public enum Role {
    JOBMASTER,
    NAMESPACE;

    /** Returns the role's name in paths and guards. */
    public String label() {
        return this == NAMESPACE ? "keeper" : "jobmaster"; // stored in ZooKeeper, so it cannot change
    }

    /** Returns the role's name for people. */
    public String title() {
        return this == NAMESPACE ? "namespace leader" : "jobmaster";
    }
}
