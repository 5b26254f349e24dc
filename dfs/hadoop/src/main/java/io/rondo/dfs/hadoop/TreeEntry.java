package io.rondo.dfs.hadoop;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import org.apache.hadoop.fs.shell.PathData;

/** A file or directory of a {@link TreeCopy}. Hadoop's {@code PathData} costs a request, so it is made only when needed. */
final class TreeEntry {
    /** The order in which Hadoop's shell would take the entries. */
    static final Comparator<TreeEntry> ORDER = (one, other) -> Arrays.compare(one.place, other.place);

    final Listed source;

    /** The path of the copy, without a scheme. */
    final String path;

    private final Argument argument;

    /** The way from the argument; empty for the argument itself. */
    private final String below;

    /** Its position in each listing from the top down. */
    private final int[] place;

    /** Whether the copy's directory is new, so that nothing is in the way. */
    final boolean inNewDirectory;

    /** An argument of the command. */
    private static final class Argument {
        private final CopyCommand command;
        private final PathData source;

        /** Null until it is needed. This object's monitor guards it. */
        private PathData target;

        Argument(CopyCommand command, PathData source) {
            this.command = command;
            this.source = source;
        }

        synchronized PathData target() throws IOException {
            if (target == null) {
                target = command.targetOf(source);
            }
            return target;
        }
    }

    TreeEntry(CopyCommand command, PathData argument, Listed source, int position) {
        this.source = source;
        this.path = command.pathOfCopy(argument).toUri().getPath();
        this.argument = new Argument(command, argument);
        this.below = "";
        this.place = new int[] {position};
        this.inNewDirectory = false;
    }

    TreeEntry(TreeEntry parent, Listed source, int position, boolean inNewDirectory) {
        this.source = source;
        this.path = child(parent.path, source.name());
        this.argument = parent.argument;
        this.below = parent.below.isEmpty() ? source.name() : child(parent.below, source.name());
        this.place = Arrays.copyOf(parent.place, parent.place.length + 1);
        this.place[parent.place.length] = position;
        this.inNewDirectory = inNewDirectory;
    }

    private static String child(String directory, String name) {
        return directory.endsWith("/") ? directory + name : directory + "/" + name;
    }

    boolean isDirectory() {
        return source.status().isDirectory();
    }

    long length() {
        return source.status().getLen();
    }

    /** Has the status of the listing, whose access time is that before the copy. */
    PathData from() throws IOException {
        PathData from = below(argument.source);
        from.stat = source.status();
        return from;
    }

    PathData to() throws IOException {
        return below(argument.target());
    }

    /** Keeps the user's spelling of the argument, for the messages. */
    private PathData below(PathData top) throws IOException {
        return below.isEmpty() ? top : top.suffix(top.toString().endsWith("/") ? below : "/" + below);
    }
}
