package io.rondo.engine.data.storage;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;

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
     * @return what this user could not pass on
     */
    default Set<Loss> copy(String model, String entry) throws IOException {
        return Set.of();
    }

    /** Ranks files by how many others may use them. That of a file system without modes is the same for all. */
    default int openness(String file) throws IOException {
        return 0;
    }

    /** With an ACL, the group's bits are only a mask, so fewer may have those rights. */
    static int openness(int mode, boolean hasAcl) {
        return ((((mode & 07) << 3) | ((mode >> 3) & 07)) << 1) | (hasAcl ? 0 : 1);
    }

    /** What an entry lacks of its model. */
    enum Loss {
        /** The rights of the model's group go to no other group. */
        GROUP_OR_MODE,
        /** The model's owner has only the rights of any other user, or of a member of the group. */
        OWNER
    }

    /** Makes a directory unless it exists, and opens it only to those who may write the model, which may be a file. */
    default void makeForWriters(String model, String directory) throws IOException {
        makeLike(model, directory);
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

    /** The mode of a directory for its owner, and for the group and all others if they may write with this mode. */
    static int forWriters(int mode) {
        return 0700 | ((mode & 020) == 0 ? 0 : 070) | ((mode & 02) == 0 ? 0 : 07);
    }

    /** Whether the owner has a right that not everybody has. */
    static boolean favoursOwner(int mode) {
        return ((mode >> 6) & ~((mode >> 3) & mode) & 07) != 0;
    }
}
