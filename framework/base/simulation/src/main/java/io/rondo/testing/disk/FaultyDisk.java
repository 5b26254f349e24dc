package io.rondo.testing.disk;

import io.rondo.base.disk.DiskOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;

/** Wraps a disk, with failures from {@link DiskFaults} and a limit of free space. */
public final class FaultyDisk implements DiskOperations {
    private final DiskOperations disk;
    private final DiskFaults faults;
    private volatile long usableSpace = Long.MAX_VALUE;

    public FaultyDisk(DiskOperations disk, DiskFaults faults) {
        this.disk = disk;
        this.faults = faults;
    }

    /** Limits the free space from now on. The wrapped disk may have less. */
    public void leave(long bytes) {
        usableSpace = bytes;
    }

    @Override
    public FileChannel open(Path file, OpenOption... options) throws IOException {
        boolean creates = Arrays.asList(options).contains(StandardOpenOption.CREATE_NEW);
        faults.before(new DiskCall(creates ? DiskCall.Kind.CREATE : DiskCall.Kind.OPEN, file));
        FileChannel channel = disk.open(file, options);
        return new ChannelOverFile() {
            @Override
            public int read(ByteBuffer target, long from) throws IOException {
                faults.before(new DiskCall(DiskCall.Kind.READ, file));
                return channel.read(target, from);
            }

            @Override
            public int write(ByteBuffer source, long from) throws IOException {
                faults.before(new DiskCall(DiskCall.Kind.WRITE, file));
                int end = source.limit();
                source.limit(source.position() + Math.min(source.remaining(), faults.mostWritten()));
                int count = channel.write(source, from);
                source.limit(end);
                return count;
            }

            @Override
            public long size() throws IOException {
                return channel.size();
            }

            @Override
            public void force(boolean metaData) throws IOException {
                faults.before(new DiskCall(DiskCall.Kind.FORCE, file));
                channel.force(metaData);
            }

            @Override
            protected void implCloseChannel() throws IOException {
                channel.close();
            }
        };
    }

    @Override
    public void makeDirectory(Path directory) throws IOException {
        faults.before(new DiskCall(DiskCall.Kind.MAKE_DIRECTORY, directory));
        disk.makeDirectory(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        faults.before(new DiskCall(DiskCall.Kind.RENAME, to));
        disk.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
        faults.before(new DiskCall(DiskCall.Kind.DELETE, file));
        disk.delete(file);
    }

    @Override
    public boolean exists(Path file) {
        return disk.exists(file);
    }

    @Override
    public boolean isDirectory(Path file) {
        return disk.isDirectory(file);
    }

    @Override
    public long size(Path file) throws IOException {
        return disk.size(file);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        faults.before(new DiskCall(DiskCall.Kind.LIST, directory));
        return disk.list(directory);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        faults.before(new DiskCall(DiskCall.Kind.FORCE_DIRECTORY, directory));
        disk.forceDirectory(directory);
    }

    @Override
    public long usableSpace(Path directory) throws IOException {
        return Math.min(usableSpace, disk.usableSpace(directory));
    }
}
