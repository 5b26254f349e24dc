package io.rondo.base.leader;

import java.util.List;

/** Conditions that are checked, and write-once cells that are written, in the same transaction as an append. */
public record Guard(List<Condition> conditions) {
    public Guard {
        conditions = List.copyOf(conditions);
    }

    public sealed interface Condition permits Condition.EpochIs, Condition.WriteOnce {
        /** The role's current epoch equals this one. */
        record EpochIs(String role, long epoch) implements Condition {}

        /** The cell is created with this value. The condition also holds if the cell already has this value. */
        record WriteOnce(String cell, byte[] value) implements Condition {}
    }
}
