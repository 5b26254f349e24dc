package io.rondo.plan.args;

import java.util.List;

/** An unmodifiable list of a program's arguments that notes which of them the program has read. */
public interface TrackedWords {
    /** The words, without noting any as read. */
    List<String> untracked();

    /** Notes a named parameter, for usage messages, and returns the usage of all so far. */
    String declare(String usage);
}
