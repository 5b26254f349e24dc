package io.rondo.jobmaster.server;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.AttemptInfo;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.TaskStack;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Fetches the stacks of running attempts. The master never calls a worker, so it asks in its reply to a poll. Thread-safe. */
final class StackRequests {
    /** So many of the largest stacks fit into a message. */
    private static final int MAX_STACKS = 32;

    private static final long ANSWER_SECONDS = 4;

    private final Consumer<String> wakeWorker;
    private final Map<AttemptId, Asked> open = new ConcurrentHashMap<>();

    private record Asked(String worker, AtomicBoolean sent, CompletableFuture<TaskStack> answer) {}

    StackRequests(Consumer<String> wakeWorker) {
        this.wakeWorker = wakeWorker;
    }

    CompletableFuture<LogProtocol.Stacks> read(ClientProtocol.JobDetails job, String name) {
        Predicate<AttemptId> selected = AttemptId.selector(Objects.requireNonNullElse(name, ""));
        List<AttemptInfo> running = job.attempts().stream()
                .filter(one -> one.state().equals(AttemptRun.Outcome.RUNNING.name()) && selected.test(one.attempt()))
                .sorted(Comparator.comparingLong(AttemptInfo::started))
                .toList();
        List<CompletableFuture<TaskStack>> answers =
                running.stream().limit(MAX_STACKS).map(this::ask).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> new LogProtocol.Stacks(
                        answers.stream().map(CompletableFuture::join).toList(), running.size() - answers.size()));
    }

    private CompletableFuture<TaskStack> ask(AttemptInfo attempt) {
        AttemptId id = attempt.attempt();
        Asked asked = open.computeIfAbsent(
                id, first -> new Asked(attempt.worker(), new AtomicBoolean(), new CompletableFuture<>()));
        wakeWorker.accept(attempt.worker());
        return asked.answer()
                .completeOnTimeout(TaskStack.unanswered(id), ANSWER_SECONDS, TimeUnit.SECONDS)
                .whenComplete((stack, failure) -> open.remove(id, asked));
    }

    /** Returns the attempts about which a worker has not been asked yet. */
    List<AttemptId> takeFor(String worker) {
        List<AttemptId> taken = new ArrayList<>();
        open.forEach((id, asked) -> {
            if (asked.worker().equals(worker) && !asked.sent().getAndSet(true)) {
                taken.add(id);
            }
        });
        return taken;
    }

    WorkerProtocol.Acknowledged answered(TaskStack stack) {
        Optional.ofNullable(stack.attempt())
                .map(open::get)
                .ifPresent(asked -> asked.answer().complete(stack));
        return new WorkerProtocol.Acknowledged();
    }
}
