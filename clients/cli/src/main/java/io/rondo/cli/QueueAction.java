package io.rondo.cli;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.QueueProtocol.ChangeQueues;
import io.rondo.jobmaster.client.protocol.QueueProtocol.QueueInfo;
import io.rondo.jobmaster.client.protocol.QueueProtocol.QueueList;
import io.rondo.jobmaster.client.protocol.QueueRule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** {@code bin/jobs queue}: lists the queues, after a change if one is asked for. */
final class QueueAction {
    private static final int MAX_FILE_BYTES = 1 << 20;

    private final Optional<ChangeQueues> change;

    private QueueAction(Optional<ChangeQueues> change) {
        this.change = change;
    }

    static QueueAction list() {
        return new QueueAction(Optional.empty());
    }

    /** @param words the queue's name, and its values as {@code KEY=VALUE} */
    static QueueAction set(List<String> words) {
        return new QueueAction(Optional.of(new ChangeQueues(List.of(QueueRule.parse(words)), List.of(), false)));
    }

    static QueueAction remove(String name) {
        return new QueueAction(Optional.of(new ChangeQueues(List.of(), List.of(name), false)));
    }

    static QueueAction load(Path file) {
        return new QueueAction(Optional.of(new ChangeQueues(rules(file), List.of(), true)));
    }

    private static List<QueueRule> rules(Path file) {
        Map<String, QueueRule> rules = new LinkedHashMap<>();
        List<String> lines = read(file).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceAll("^\uFEFF|#.*", "").strip();
            if (line.isEmpty()) {
                continue;
            }
            String place = file + ", line " + (i + 1) + ": ";
            QueueRule rule;
            try {
                rule = QueueRule.parse(List.of(line.split("\\s+")));
            } catch (RondoException e) {
                throw new RondoException(e.kind(), e.code(), place + e.getMessage(), e);
            }
            if (rules.put(rule.name(), rule) != null) {
                throw RondoException.user("bad-queue", place + "The queue " + rule.name() + " has an earlier line.");
            }
        }
        return List.copyOf(rules.values());
    }

    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw RondoException.user("bad-queue", file + " has more than 1 MiB, so it is no file of queues.");
            }
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (IOException e) {
            throw new RondoException(ErrorKind.USER, "bad-queue", file + " is no readable file in UTF-8.", e);
        }
    }

    /** Returns what the command prints. */
    String run(JobClient jobs, boolean json) {
        change.ifPresent(asked -> {
            asked.remove().forEach(name -> requireKnown(name, jobs.queues()));
            jobs.changeQueues(asked);
        });
        QueueList list = jobs.queues();
        return json
                ? new JsonObject()
                        .with(
                                "queues",
                                list.queues().stream().map(QueueAction::fields).toList())
                        .with("slots", list.slots())
                        .toString()
                : table(list);
    }

    /** The master accepts any name, so that a request can be repeated. A person should hear of a mistyped one. */
    private static void requireKnown(String name, QueueList list) {
        if (list.queues().stream().noneMatch(queue -> queue.name().equals(name))) {
            throw RondoException.user(
                    "no-such-queue", "There is no queue " + name + ". bin/jobs queue lists those that are there.");
        }
    }

    private static String table(QueueList list) {
        String slots = "Slots of the cluster: " + list.slots() + ". Each person has a queue user.NAME.";
        if (list.queues().isEmpty()) {
            return "No queue has a rule or a job.\n" + slots;
        }
        StringBuilder text = new StringBuilder(
                row("QUEUE", "SHARE", "LIMIT", "PRIORITY", "JOBS", "RUNNING", "WAITING", "MEMORY", "SUBMITTERS"));
        for (QueueInfo queue : list.queues()) {
            QueueRule rule = queue.rule();
            text.append(row(
                    rule.name(),
                    rule.share(),
                    rule.limit() == QueueRule.NO_LIMIT ? "none" : rule.limit(),
                    rule.priority(),
                    queue.jobs(),
                    queue.running(),
                    queue.waiting(),
                    rule.memoryLimit().isEmpty()
                            ? "none"
                            : Quantities.bytes(rule.memory().bytes()),
                    String.join(",", rule.submitterList())));
        }
        return text + slots;
    }

    private static String row(Object... cells) {
        return String.format(Locale.ROOT, "%-24s %5s %5s %8s %5s %7s %7s %8s  %s", cells)
                        .stripTrailing() + "\n";
    }

    private static JsonObject fields(QueueInfo queue) {
        QueueRule rule = queue.rule();
        return new JsonObject()
                .with("queue", rule.name())
                .with("share", rule.share())
                .with("limit", rule.limit() == QueueRule.NO_LIMIT ? null : rule.limit())
                .with("priority", rule.priority())
                .with("submitters", rule.submitterList())
                .with("jobs", queue.jobs())
                .with("running", queue.running())
                .with("waiting", queue.waiting())
                .with(
                        "memory",
                        rule.memoryLimit().isEmpty() ? null : rule.memory().bytes());
    }
}
