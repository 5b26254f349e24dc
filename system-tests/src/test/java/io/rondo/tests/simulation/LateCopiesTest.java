package io.rondo.tests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.wire.FeatureLevels;
import io.rondo.dfs.protocol.ChangingRequests;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.testing.fuzz.RandomMessages;
import io.rondo.tests.faults.FaultsPage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A request takes effect at most once, however late its copies arrive. {@code -Drondo.histories=N} sets the number of
 * histories, and {@code -Drondo.history=N} repeats one.
 */
@Tag("slow")
class LateCopiesTest {
    private static final int HISTORIES = Integer.getInteger("rondo.histories", 4);
    private static final Long ONLY = Long.getLong("rondo.history");
    private static final int WITHOUT_SESSIONS = 2;
    private static final int MAX_FOR_A_MISTAKE = 100;

    @Test
    void noCopyTakesEffectTwiceOrAgainstItsAnswer() {
        long[] seeds = (ONLY != null ? LongStream.of(ONLY) : LongStream.rangeClosed(1, HISTORIES)).toArray();
        List<LateCopies.Result> results = LongStream.of(seeds)
                .parallel()
                .mapToObj(seed -> new LateCopies(seed, FeatureLevels.SUPPORTED.newest()).run())
                .toList();
        List<String> violations = new ArrayList<>();
        Map<String, Integer> late = new TreeMap<>();
        for (int i = 0; i < seeds.length; i++) {
            for (String violation : results.get(i).violations()) {
                violations.add("-Drondo.history=" + seeds[i] + ": " + violation);
            }
            results.get(i).lateCopies().forEach((kind, count) -> late.merge(kind, count, Integer::sum));
        }
        long unknown = results.stream().mapToLong(LateCopies.Result::unknown).sum();
        publish(results, late, unknown, violations.size());
        assertEquals(List.of(), violations.stream().limit(10).toList());
        if (ONLY == null) {
            assertEquals(changingKinds(), late.keySet());
            assertTrue(unknown > 0, "no session expired under a client that waited");
        }
    }

    private static Set<String> changingKinds() {
        Set<String> kinds = new TreeSet<>(Set.of("Submit", "Kill", "Drain", "Remove", "ChangeQueues"));
        assertEquals(ClientProtocol.CHANGES.size(), kinds.size());
        RandomMessages messages = new RandomMessages(1);
        for (Class<?> type : NamespaceRequest.class.getPermittedSubclasses()) {
            boolean wraps = type == NamespaceRequest.AsUser.class || type == NamespaceRequest.AsJob.class;
            boolean switches = type == NamespaceRequest.SafeMode.class;
            if (switches || (!wraps && ChangingRequests.contains((NamespaceRequest) messages.next(type)))) {
                kinds.add(type.getSimpleName());
            }
        }
        return kinds;
    }

    private static void publish(
            List<LateCopies.Result> results, Map<String, Integer> late, long unknown, int violations) {
        long copies = late.values().stream().mapToLong(Integer::longValue).sum();
        String size = String.format(Locale.ROOT, "%,d histories, %,d late copies", results.size(), copies);
        StringBuilder report = new StringBuilder(String.format(
                Locale.ROOT,
                """
                # Late copies of requests

                Both cores, their loop and the sessions of clients and leaders are the product's code, in virtual time. The
                network loses and repeats messages, and holds some back for up to %d seconds. Leaders fail, the retry cache
                has three entries, and sessions expire within seconds or displace each other. At most one copy of a request
                may take effect, and a client that gets an answer must get that copy's.

                %s, %,d requests, %,d terms, %,d outcomes unknown: %d violations.

                | Request | Copies that arrived after their call had ended |
                |---|---|
                """,
                CopyingClient.MAX_STALL_MILLIS / 1_000,
                size,
                results.stream().mapToLong(LateCopies.Result::requests).sum(),
                results.stream().mapToLong(LateCopies.Result::terms).sum(),
                unknown,
                violations));
        late.forEach((kind, count) -> report.append(String.format(Locale.ROOT, "| %s | %,d |\n", kind, count)));
        FaultsPage.publish("copies", size, violations + " violations", report.toString());
    }

    @Test
    void withoutSessionsLateCopiesDoHarm() {
        Set<String> missing = new HashSet<>(Set.of(
                "the current version is empty after a Replace that was answered with no-such-path",
                "Create took effect more than once",
                "SetWeight took effect more than once",
                "ChangeQueues took effect more than once"));
        for (long seed = 1; seed <= MAX_FOR_A_MISTAKE && !missing.isEmpty(); seed++) {
            for (String violation : new LateCopies(seed, WITHOUT_SESSIONS).run().violations()) {
                if (missing.remove(violation)) {
                    System.out.println("Without sessions, in history " + seed + ": " + violation);
                }
            }
        }
        assertEquals(Set.of(), missing);
    }
}
