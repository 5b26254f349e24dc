package io.rondo.api.io;

import java.util.List;
import java.util.Optional;

/**
 * A range of one input file.
 *
 * @param uri the file
 * @param identity names the file's content, by inode and generation or by size and time, so that a file that was
 *     replaced after submission is noticed
 * @param start the first byte of the range
 * @param length the number of bytes in the range
 * @param fileLength the number of bytes in the file
 * @param hosts as in {@link Split}
 * @param compression the file's, if the program or a setting has named it; see {@link io.rondo.api.Input#compressed}
 */
public record FileSlice(
        String uri,
        String identity,
        long start,
        long length,
        long fileLength,
        List<String> hosts,
        Optional<String> compression)
        implements Split {
    public FileSlice {
        hosts = List.copyOf(hosts);
    }

    /** A range of a file whose compression is not named. */
    public FileSlice(String uri, String identity, long start, long length, long fileLength, List<String> hosts) {
        this(uri, identity, start, length, fileLength, hosts, Optional.empty());
    }
}
