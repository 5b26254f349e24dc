package io.rondo.engine.data.disk;

import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.UUID;

/** Finds out beforehand whether the system will refuse the rename that publishes a local output. Nothing is moved. */
public final class Renames {
    private static final String TRIAL = ".rondo-trial-";

    private Renames() {}

    /**
     * @param cause a clause on the output, such as "is a mount point"
     * @param advice a sentence without its full stop
     */
    public record Hindrance(Path output, String cause, String advice) {
        public RondoException refusal() {
            return RondoException.user(
                    "output-unusable",
                    "The output " + output + " " + cause + ", so the rename that publishes it would fail. " + advice
                            + ".");
        }
    }

    /** What shows without writing anything. The output need not exist. */
    public static Optional<Hindrance> lookAt(Path output) throws IOException {
        if (Files.isSymbolicLink(output)) {
            return Optional.of(new Hindrance(
                    output,
                    "is a symbolic link",
                    "Write to its target, " + output.resolveSibling(Files.readSymbolicLink(output))));
        } else if (!isMountPoint(output)) {
            return Optional.empty();
        }
        return Optional.of(
                Files.isDirectory(output)
                        ? new Hindrance(output, "is a mount point", writeWithin(output))
                        : new Hindrance(output, "is a mounted file", "Mount the directory that holds it instead"));
    }

    /** For an output that is to be deleted once it is replaced, which would empty a mount within it. */
    static Optional<String> mountWithin(Path output) throws IOException {
        Optional<MountTable> table = MountTable.read();
        return table.isEmpty()
                ? Optional.empty()
                : table.get().within(output.toRealPath().toString());
    }

    static boolean isMountPoint(Path path) throws IOException {
        if (!Files.exists(path)) {
            return false;
        }
        try {
            Path real = path.toRealPath();
            Optional<MountTable> table = MountTable.read();
            if (table.isPresent()) {
                return table.get().within(real.toString()).equals(Optional.of(real.toString()));
            }
            return Files.isDirectory(real)
                    && real.getParent() != null
                    && !Files.getAttribute(real, "unix:dev").equals(Files.getAttribute(real.getParent(), "unix:dev"));
        } catch (NoSuchFileException e) {
            return false; // another job has set it aside
        }
    }

    /**
     * Like {@link #lookAt}, and also asks the kernel to rename the output onto a directory that is not empty. That always
     * fails, but only after all other checks, so the error tells whether a real rename would. Remote file systems are not
     * asked, since their servers may not keep to this.
     *
     * @param own the output's parent, or a directory in it. If that is renamed meanwhile, the trial's target goes with it
     */
    public static Optional<Hindrance> tryOut(Path output, Path own) throws IOException {
        Optional<Hindrance> seen = lookAt(output);
        if (seen.isPresent() || !Files.exists(output) || !Files.isWritable(own) || !Mount.isLocal(own)) {
            return seen;
        }
        // Only a directory that may be written can get another parent, so any other is tried on a sibling.
        boolean beside = Files.isDirectory(output) && !Files.isWritable(output);
        Path trial = Files.createDirectory((beside ? output.getParent() : own).resolve(TRIAL + UUID.randomUUID()));
        Path taken = beside ? trial : Files.createDirectory(trial.resolve("taken"));
        Optional<Hindrance> answer = replacesFullDirectories(taken) ? Optional.empty() : ask(output, taken);
        Disk.deleteTree(trial);
        return answer;
    }

    /** A sandbox that only imitates Linux may do so, and would move the output. This fills the directory in any case. */
    private static boolean replacesFullDirectories(Path directory) throws IOException {
        Path full = Files.createDirectories(directory.resolve("full/content")).getParent();
        Path empty = Files.createDirectory(directory.resolve("empty"));
        try {
            Files.move(empty, full, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (FileSystemException e) {
            return false;
        }
    }

    private static Optional<Hindrance> ask(Path output, Path taken) throws IOException {
        try {
            Files.move(output, taken, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            String cause = "lies in a lower layer of overlayfs, as a directory of a container's image does";
            return Files.isDirectory(output)
                    ? Optional.of(new Hindrance(output, cause, writeWithin(output)))
                    : Optional.empty(); // a file is only renamed onto
        } catch (FileSystemException e) {
            return "Operation not permitted".equals(e.getReason())
                    ? Optional.of(new Hindrance(
                            output,
                            "is immutable, or is another user's in a directory with the sticky bit",
                            Files.isDirectory(output) ? writeWithin(output) : "Choose another output"))
                    : Optional.empty();
        }
        Files.move(taken, output, StandardCopyOption.ATOMIC_MOVE); // a sandbox may let a file replace a directory
        return Optional.empty();
    }

    private static String writeWithin(Path output) {
        return "Write to a directory within it, such as " + output.resolve("result");
    }
}
