package io.rondo.base.security;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds people's groups in a file or, as HDFS does by default, on this host. Answers are kept for half a minute.
 * Thread-safe.
 */
public final class Groups {
    private static final Logger LOG = LoggerFactory.getLogger(Groups.class);
    private static final long KEPT_NANOS = Duration.ofSeconds(30).toNanos();
    private static final long LOOKUP_SECONDS = 5;
    private static final int MAX_KEPT = 10_000;
    private static final int MAX_LOOKUPS = 16;

    private final Optional<Path> file;
    private final Clock clock;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Executor lookups = new DaemonThreads("groups").atMost(MAX_LOOKUPS);

    private record Answer(CompletableFuture<List<String>> groups, long nanos) {}

    /** @param file has lines {@code group:x:id:name,name} as in /etc/group, or {@code group:name,name} */
    public Groups(Optional<Path> file, Clock clock) {
        this.file = file;
        this.clock = clock;
        if (file.isPresent() && !(Files.isRegularFile(file.get()) && Files.isReadable(file.get()))) {
            throw RondoException.user(
                    "bad-groups", "rondo.groups names " + file.get() + ", which is no readable file.");
        }
    }

    /** Does not block. A person whose groups cannot be found has none. */
    public CompletableFuture<List<String>> of(String person) {
        if (answers.size() > MAX_KEPT) {
            answers.clear();
        }
        long now = clock.nanos();
        return answers.compute(
                        person,
                        (name, known) -> known != null && now - known.nanos() < KEPT_NANOS
                                ? known
                                : new Answer(CompletableFuture.supplyAsync(() -> find(name), lookups), now))
                .groups();
    }

    private List<String> find(String person) {
        try {
            return file.isPresent() ? inFile(file.get(), person) : onHost(person);
        } catch (IOException e) {
            LOG.warn("The groups of {} cannot be found: {}", person, e.toString());
            return List.of();
        }
    }

    private static List<String> inFile(Path file, String person) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.replaceFirst("#.*", "").split(":", -1))
                .filter(fields -> fields.length > 1
                        && List.of(fields[fields.length - 1].split("[,\\s]+")).contains(person))
                .map(fields -> fields[0].strip())
                .toList();
    }

    private static List<String> onHost(String person) throws IOException {
        Process id = new ProcessBuilder("id", "-Gn", "--", person)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        CompletableFuture.delayedExecutor(LOOKUP_SECONDS, TimeUnit.SECONDS).execute(id::destroyForcibly);
        try (InputStream out = id.getInputStream()) {
            String names = new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
            return names.isEmpty() ? List.of() : List.of(names.split("\\s+"));
        }
    }
}
