package io.rondo.jobmaster.server;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Requests that wait for news. Each is asked again after every change, until its reply is worth sending or its time is
 * up.
 */
final class LongPolls {
    private static final long MAX_MILLIS = 5_000;

    /** By topic. */
    private final ConcurrentHashMap<String, Set<Waiting<?>>> waiting = new ConcurrentHashMap<>();

    private final ScheduledExecutorService timer;

    LongPolls(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    /**
     * Asks now and after each change, until the reply is worthwhile or the time is up.
     *
     * @param topic as {@link #wake} gets it
     */
    <T> CompletableFuture<T> ask(String topic, Supplier<CompletableFuture<T>> query, Predicate<T> worthwhile) {
        return ask(topic, query, worthwhile, MAX_MILLIS);
    }

    /** The same with a shorter time. */
    <T> CompletableFuture<T> ask(
            String topic, Supplier<CompletableFuture<T>> query, Predicate<T> worthwhile, long millis) {
        Waiting<T> request = new Waiting<>(query, worthwhile);
        String key = String.valueOf(topic); // it may be null in a malformed request, which the query refuses
        waiting.compute(key, (name, others) -> with(others, request));
        request.answer.whenComplete(
                (answer, failure) -> waiting.computeIfPresent(key, (name, all) -> without(all, request)));
        Future<?> timeout =
                timer.schedule(request::timeUp, Math.max(0, Math.min(MAX_MILLIS, millis)), TimeUnit.MILLISECONDS);
        request.answer.whenComplete((answer, failure) -> timeout.cancel(false)); // it would keep the answer
        request.ask();
        return request.answer;
    }

    private static Set<Waiting<?>> with(Set<Waiting<?>> others, Waiting<?> request) {
        Set<Waiting<?>> all = others == null ? ConcurrentHashMap.newKeySet() : others;
        all.add(request);
        return all;
    }

    private static Set<Waiting<?>> without(Set<Waiting<?>> all, Waiting<?> request) {
        all.remove(request);
        return all.isEmpty() ? null : all;
    }

    /** Asks again for all requests that wait for this topic. */
    void wake(String topic) {
        waiting.getOrDefault(topic, Set.of()).forEach(Waiting::ask);
    }

    private static final class Waiting<T> {
        private final Supplier<CompletableFuture<T>> query;
        private final Predicate<T> worthwhile;
        final CompletableFuture<T> answer = new CompletableFuture<>();
        private boolean asking;
        private boolean again;
        private boolean late;

        Waiting(Supplier<CompletableFuture<T>> query, Predicate<T> worthwhile) {
            this.query = query;
            this.worthwhile = worthwhile;
        }

        void timeUp() {
            synchronized (this) {
                late = true;
            }
            ask();
        }

        /** Runs only one query at a time, since a poll must not be given two assignments. */
        void ask() {
            synchronized (this) {
                if (asking || answer.isDone()) {
                    again = true;
                    return;
                }
                asking = true;
                again = false;
            }
            query.get().whenComplete(this::answered);
        }

        private void answered(T reply, Throwable failure) {
            boolean repeat;
            if (failure != null) {
                answer.completeExceptionally(failure);
                return;
            }
            synchronized (this) {
                asking = false;
                if (late || worthwhile.test(reply)) {
                    answer.complete(reply);
                    return;
                }
                repeat = again;
            }
            if (repeat) {
                ask();
            }
        }
    }
}
