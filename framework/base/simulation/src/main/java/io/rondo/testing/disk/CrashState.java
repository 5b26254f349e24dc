package io.rondo.testing.disk;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/** The state of a disk after a crash: directories, and files with their contents, by path from the root. */
public record CrashState(SortedSet<String> directories, SortedMap<String, ByteBuffer> files) {
    /** A disk with this state, all of it durable. */
    public MemoryDisk disk() {
        DirectoryNode root = new DirectoryNode();
        directories.forEach(path -> place(root, path, new DirectoryNode()));
        files.forEach((path, content) -> place(root, path, new FileNode(content.array())));
        forceAll(root);
        return new MemoryDisk(root);
    }

    private static void place(DirectoryNode root, String path, DiskNode node) {
        DirectoryNode at = root;
        int begin = 0;
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', begin)) {
            at = (DirectoryNode) at.names().get(path.substring(begin, end));
            begin = end + 1;
        }
        at.put(path.substring(begin), node);
    }

    private static void forceAll(DirectoryNode directory) {
        directory.force();
        for (DiskNode inside : directory.names().values()) {
            if (inside instanceof DirectoryNode below) {
                forceAll(below);
            }
        }
    }

    /** Names and lengths, for messages. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("directories " + directories + ", files");
        for (Map.Entry<String, ByteBuffer> file : files.entrySet()) {
            text.append(' ')
                    .append(file.getKey())
                    .append('(')
                    .append(file.getValue().remaining())
                    .append(')');
        }
        return text.toString();
    }
}
