package io.rondo.commit.run;

import io.rondo.commit.output.DirectoryOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The durable entries of one run, in {@code .NAME.rondo-run-ID/} beside the output NAME.
 * Closing ends this process's hold, and leaves the entries.
 */
interface RunPlace extends AutoCloseable {
    String RUN = "run-";
    int ID_LENGTH = 36;
    Pattern NAME = Pattern.compile("(?s)\\..*\\.rondo-" + RUN + "[0-9a-f-]{" + ID_LENGTH + "}");

    /** Whether the last part of a path is the name of a place. Nothing else may be taken for one, and deleted. */
    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static boolean isUri(String uri) {
        return isName(uri.substring(uri.lastIndexOf('/') + 1));
    }

    String uri();

    /** The same for all URIs that lead here. */
    default String id() {
        return idIn(uri());
    }

    static String idIn(String uri) {
        return uri.substring(uri.length() - ID_LENGTH);
    }

    /** Whether this is named after the output, given that it lies in the same directory. */
    boolean isOf(DirectoryOutput output);

    /** Whether this user may follow its record without being asked. */
    boolean isOwn() throws IOException;

    /** Whether no other user can have written its record, so that the code which that names may be run. */
    default boolean isPrivate() throws IOException {
        return isOwn();
    }

    /** Whether all who can write a record here may be trusted with that output. */
    default boolean vouchesFor(String output) {
        return true;
    }

    boolean exists() throws IOException;

    /**
     * Takes the hold on the place if no living process has it. A wrong guess does not break the commit, since only the
     * write of the decision counts.
     */
    boolean takeOver() throws IOException;

    /** The holder's last heartbeat. Empty if the hold has none, or this machine knows that the holder is alive. */
    Optional<String> remoteBeat() throws IOException;

    /** Whether the URI leads here, and not to a copy or to nothing. */
    boolean isAt(String uri) throws IOException;

    /** Writes an entry whole and durably. Of all writers of a name only the first gets true. */
    boolean writeOnce(String name, byte[] content) throws IOException;

    Optional<byte[]> read(String name) throws IOException;

    /** Writes an entry without content, durably. Returns false if it was there. For the holder alone. */
    boolean mark(String name) throws IOException;

    boolean has(String name) throws IOException;

    /** Removes all entries, and this one before the others. */
    void remove(String first) throws IOException;

    @Override
    void close();
}
