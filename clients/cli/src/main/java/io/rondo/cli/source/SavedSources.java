package io.rondo.cli.source;

import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Tells when the sources of a program have been saved. It looks again and again, since the system's notifications miss
 * links, network file systems and a container's mounts, and come seconds late on macOS. Other files of a directory do
 * not count: they may be the job's output, or the command's log. For one thread.
 */
public final class SavedSources {
    /** Between two looks. A save is over when two of them agree. */
    private static final long PAUSE_MILLIS = 20;

    /** So long a file may be missing or empty while an editor replaces it. */
    private static final long ABSENCE_MILLIS = 1_000;

    /** Looking at a large directory takes at most one part in so many of the time. */
    private static final int SHARE = 20;

    /** The bytes show a second save within one tick of the file system's clock. */
    private record Source(Path path, FileTime modified, ByteBuffer bytes) {}

    private final Path program;

    /** As they were before the last run read them, so that a save during that run counts. */
    private List<Source> seen;

    private SavedSources(Path program) {
        this.program = program;
        this.seen = look();
    }

    /** Empty unless the word names sources on this machine. Throws USER errors if they are missing. */
    public static Optional<SavedSources> of(String program) throws IOException {
        Path path = Path.of(program);
        boolean local = !program.contains("://") && ProgramPacker.accepts(path);
        return local && !ProgramFiles.of(path).sources().isEmpty()
                ? Optional.of(new SavedSources(path))
                : Optional.empty();
    }

    /** Returns when the sources differ from those at the last return, or at the beginning, and have come to rest. */
    public void awaitSave() throws InterruptedException {
        List<Source> before = seen;
        long changed = System.nanoTime();
        while (true) {
            long began = System.nanoTime();
            List<Source> now = look();
            if (!now.equals(before)) {
                before = now;
                changed = began;
            } else if (!now.equals(seen) && (isWhole(now) || millisSince(changed) >= ABSENCE_MILLIS)) {
                seen = now;
                return;
            }
            Thread.sleep(Math.min(Math.max(PAUSE_MILLIS, SHARE * millisSince(began)), ABSENCE_MILLIS));
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private static boolean isWhole(List<Source> sources) {
        return !sources.isEmpty()
                && sources.stream().allMatch(source -> source.bytes().hasRemaining());
    }

    /** Empty if they cannot be read. The run says why. */
    private List<Source> look() {
        List<Source> sources = new ArrayList<>();
        try {
            for (Path path : ProgramFiles.of(program).sources()) {
                sources.add(
                        new Source(path, Files.getLastModifiedTime(path), ByteBuffer.wrap(Files.readAllBytes(path))));
            }
            return sources;
        } catch (IOException | RondoException e) {
            return List.of();
        }
    }
}
