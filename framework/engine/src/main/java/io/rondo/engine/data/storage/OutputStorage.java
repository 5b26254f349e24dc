package io.rondo.engine.data.storage;

import io.rondo.api.io.OutputFile;
import java.io.IOException;
import java.util.Optional;

/**
 * A {@link Storage} that can also hold jobs' outputs. It has the few operations that the commit protocol needs, which
 * relies on exactly the guarantees given here.
 */
public interface OutputStorage extends Storage {
    /** The URI of a relative path within a directory. */
    default String resolve(String directory, String path) {
        return directory + "/" + path;
    }

    /** Creates a directory and its ancestors, durably. Returns false if it existed. */
    boolean makeDirectories(String uri) throws IOException;

    /** Creates a file that must not exist. Closing it makes its content and its name durable. */
    OutputFile create(String uri) throws IOException;

    /** Renames atomically and durably. Never overwrites: throws FileAlreadyExistsException if the target exists. */
    void move(String from, String to) throws IOException;

    /** Like {@link #move} for a file, which takes the place of the target in one step if that exists. */
    default void replace(String from, String to) throws IOException {
        throw new UnsupportedOperationException("no file is replaced on " + scheme());
    }

    /**
     * Like {@link #move}, for one of many files, and creates the target's directories. The changes need not be durable
     * before {@link #syncDirectory} has been called for each directory whose entries they change.
     */
    default void moveUnsynced(String from, String to) throws IOException {
        makeDirectories(to.substring(0, to.lastIndexOf('/')));
        move(from, to);
    }

    /** Like {@link #moveUnsynced}, but it fails if the target's directory is missing. */
    default void moveIntoExisting(String from, String to) throws IOException {
        move(from, to);
    }

    /**
     * Why this process could not move entries between two directories, if that is known beforehand.
     *
     * @param own a directory that this process has made
     * @return a clause on {@code directory}, such as "is a symbolic link"
     */
    default Optional<String> obstacleToMoves(String directory, String own) throws IOException {
        return Optional.empty();
    }

    /**
     * Throws USER {@code output-unusable} if it is known that no rename could take an entry from this place, or put one there.
     *
     * @param own a directory that this process has made, which is renamed before it is deleted
     */
    default void requireRenamable(String uri, String own) throws IOException {}

    /** Makes the entries of a directory durable, after {@link #moveUnsynced}. Several threads may call it at once. */
    default void syncDirectory(String uri) throws IOException {}

    /** Deletes a file or directory tree, if it exists. */
    void deleteTree(String uri) throws IOException;

    /** Deletes an empty directory, if the storage can do so without risking a file that arrives meanwhile. */
    default void deleteIfEmpty(String directory) throws IOException {}

    /** Whether the entry exists, is no link, and belongs to the user of this process. */
    boolean isOwn(String uri) throws IOException;

    /**
     * Like {@link #isOwn}, but also true for the owner that the file system gives to this user's files in the user's
     * stead. It may give that owner to the files of other users too.
     */
    default boolean mayBeOwn(String uri) throws IOException {
        return isOwn(uri);
    }

    /** Closes a directory to all but its owner, if the file system has permissions. */
    void makePrivate(String uri) throws IOException;

    default Protection protection() {
        return (model, directory) -> makeDirectories(directory);
    }
}
