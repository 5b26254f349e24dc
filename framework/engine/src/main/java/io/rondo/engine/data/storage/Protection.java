package io.rondo.engine.data.storage;

import java.io.IOException;
import java.util.Optional;

/**
 * What guards the entries of a file system: owners, groups, modes, ACLs and quotas. A commit passes it on from an output
 * to what is prepared for that output. The defaults are those of a file system that has none of these. Entries are
 * named by their URIs.
 */
public interface Protection {
    /**
     * Gives an entry the group and permissions of a model, and its owner if this user is the superuser. A directory stays
     * writable for this user, who has yet to fill and rename it.
     *
     * @return false if this user may not set them. The rights of the model's group then go to no other group
     */
    default boolean copy(String model, String entry) throws IOException {
        return true;
    }

    /**
     * Makes a directory unless it exists, and protects it as {@link #copy} does. Files that are created in it inherit
     * what they would in the model.
     */
    void makeLike(String model, String directory) throws IOException;

    default void copyQuota(String model, String directory) throws IOException {}

    /** What a file or a tree takes. Empty if there are no quotas, or if this user may not see all of the tree. */
    default Optional<Usage> usage(String entry) throws IOException {
        return Optional.empty();
    }

    /**
     * Why this user could not put another entry with the same protection in the place of this one, if that is known
     * beforehand.
     *
     * @param own a directory that this process has made
     * @return a clause on {@code entry}, with advice
     */
    default Optional<String> obstacleToReplacing(String entry, String own) throws IOException {
        return Optional.empty();
    }

    /** The mode for an entry that has lost its group: the group and all others get only the rights that both had. */
    static int forAnotherGroup(int mode) {
        int common = (mode >> 3) & mode & 07;
        return (mode & 01700) | (common << 3) | common;
    }
}
