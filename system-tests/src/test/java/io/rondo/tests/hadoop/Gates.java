package io.rondo.tests.hadoop;

import io.rondo.base.fault.FaultHook;
import io.rondo.base.fault.FaultPoint;
import io.rondo.testing.Conditions;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Stops other processes at a fault point, task processes too, which inherit only a class path. The first process that
 * reaches a closed gate renames its file after its own id, and waits until that file is gone.
 */
public final class Gates implements FaultHook {
    private static final String DIRECTORY = "rondo-gates";
    private static final String HELD = "held-";
    private static final long LOOK_NANOS = 20_000_000;

    private final Path gates;

    /** For {@link java.util.ServiceLoader}. */
    public Gates() throws URISyntaxException {
        URL found = Gates.class.getClassLoader().getResource(DIRECTORY);
        gates = Path.of(found.toURI());
    }

    Gates(Path directory) throws IOException {
        gates = Files.createDirectories(directory.resolve(DIRECTORY));
        Files.writeString(
                Files.createDirectories(directory.resolve("META-INF/services")).resolve(FaultHook.class.getName()),
                Gates.class.getName());
    }

    String classPath() {
        return gates.getParent() + File.pathSeparator + System.getProperty("java.class.path");
    }

    @Override
    public void reached(FaultPoint point) {
        File held = gates.resolve(HELD + ProcessHandle.current().pid()).toFile();
        if (point.name().matches("(SINK|ATTEMPT|RUN)_.*")
                && gates.resolve(point.name()).toFile().renameTo(held)) {
            while (held.exists()) {
                LockSupport.parkNanos(LOOK_NANOS);
            }
        }
    }

    void close(FaultPoint point) throws IOException {
        Files.createFile(gates.resolve(point.name()));
    }

    /** Waits until a process is at the gate. */
    ProcessHandle awaitHeld() {
        Conditions.until("a process reaches the gate", () -> held().isPresent());
        return ProcessHandle.of(Long.parseLong(held().orElseThrow().substring(HELD.length())))
                .orElseThrow();
    }

    private Optional<String> held() {
        return Stream.of(Objects.requireNonNull(gates.toFile().list()))
                .filter(name -> name.startsWith(HELD))
                .findAny();
    }

    void open(ProcessHandle held) throws IOException {
        Files.delete(gates.resolve(HELD + held.pid()));
    }
}
