package io.rondo.tests.faults;

import io.rondo.base.fault.FaultPoint;
import io.rondo.tests.faults.Daemon.Kind;
import java.util.Locale;

/**
 * One fault at one point of one kind of job.
 *
 * @param row the row of the matrix
 * @param point the fault point
 * @param at the kind of daemon that must reach the point
 * @param which 1 for the first daemon that reaches it, 2 for the second and so on
 * @param victim the daemon that the fault affects
 * @param staged whether the job is a {@link StagedCountJob}
 */
record FaultCase(
        String row,
        FaultPoint point,
        Kind at,
        int which,
        Victim victim,
        Fault fault,
        Outputs outputs,
        boolean failing,
        boolean staged) {

    /** The daemon that a fault affects. */
    enum Victim {
        /** The daemon that reaches the point. */
        ITSELF,
        LEADING_MASTER,
        NAMESPACE_LEADER
    }

    /** The kind of a fault. */
    enum Fault {
        /** The daemon dies, and its successor dies during its recovery. */
        KILL,
        /** The daemon stops until it counts as lost and a successor has died during its recovery. Then it continues. */
        PAUSE,
        /** The daemon's next request is served but its reply is lost, twice in a row. */
        LOST_REPLY
    }

    /** The stores of the job's outputs. */
    enum Outputs {
        STORE,
        FILE,
        HDFS,
        ALL,
        /** The store, a local directory, and two tables of PostgreSQL. */
        DATABASE
    }

    @Override
    public String toString() {
        String whose = switch (victim) {
            case ITSELF -> "";
            case LEADING_MASTER -> ", to the leading master";
            case NAMESPACE_LEADER -> ", to the namespace leader";
        };
        return row + " " + fault + " at " + point + " of a " + at + (which > 1 ? " (number " + which + ")" : "") + whose
                + ", outputs " + outputs.name().toLowerCase(Locale.ROOT) + (failing ? ", job fails" : "");
    }
}
