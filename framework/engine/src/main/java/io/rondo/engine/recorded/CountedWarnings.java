package io.rondo.engine.recorded;

import io.rondo.base.text.Excerpt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The warnings that tasks give through counters, so that they reach the submitter from any machine, and only once. A
 * free text is longer than a counter's name may be, so it travels in parts: {@code rondo.warning HASH.PART TEXT}.
 */
public final class CountedWarnings {
    /** The counter of the free texts that tasks have given, also of those for which there was no room. */
    private static final String GIVEN = "rondo.warnings";

    private static final String PART = "rondo.warning ";
    private static final int HASH_END = PART.length() + 8;
    private static final int TEXT_START = HASH_END + ".0 ".length();
    private static final int MAX_CHARS = 400;
    private static final int MAX_TEXTS_OF_TASK = 3;
    private static final int MAX_PARTS_OF_JOB = 30;

    private CountedWarnings() {}

    /** Adds a task's free texts to its otherwise complete counters, as far as these have room. */
    public static void count(List<String> texts, Map<String, Long> counters) {
        if (!texts.isEmpty() && addIfAllowed(Map.of(GIVEN, (long) texts.size()), counters)) {
            texts.stream().limit(MAX_TEXTS_OF_TASK).forEach(text -> addIfAllowed(parts(text), counters));
        }
    }

    private static boolean addIfAllowed(Map<String, Long> more, Map<String, Long> counters) {
        List<String> names = new ArrayList<>(counters.keySet());
        names.addAll(more.keySet());
        boolean allowed = CounterLimits.allow(names);
        if (allowed) {
            more.forEach((name, value) -> counters.merge(name, value, Long::sum));
        }
        return allowed;
    }

    private static Map<String, Long> parts(String whole) {
        String rest = Excerpt.shortened(whole, MAX_CHARS);
        int hash = rest.hashCode();
        Map<String, Long> parts = new HashMap<>();
        while (!rest.isEmpty()) {
            String head = String.format(Locale.ROOT, "%s%08x.%x ", PART, hash, parts.size());
            String text = rest;
            while (!CounterLimits.isShort(head + text)) {
                text = Excerpt.beginning(text, text.length() - 1);
            }
            parts.put(head + text, 1L);
            rest = rest.substring(text.length());
        }
        return parts;
    }

    /** Whether a counter carries a part of a free text. */
    public static boolean isPart(String name) {
        return name.startsWith(PART) && name.length() > TEXT_START;
    }

    /** A task's counters, without new free texts if its job has enough. Each task may have others. */
    public static Map<String, Long> kept(Map<String, Long> ofTask, Map<String, Long> ofJob) {
        if (!ofTask.containsKey(GIVEN)
                || ofJob.keySet().stream().filter(CountedWarnings::isPart).count() < MAX_PARTS_OF_JOB) {
            return ofTask;
        }
        Map<String, Long> kept = new TreeMap<>(ofTask);
        kept.keySet().removeIf(name -> isPart(name) && !ofJob.containsKey(name));
        return kept;
    }

    /** @param counters of a task or a job */
    public static List<String> of(Map<String, Long> counters) {
        Map<String, String> byHash = new TreeMap<>();
        long missing = counters.getOrDefault(GIVEN, 0L);
        for (var counter : new TreeMap<>(counters).entrySet()) {
            String name = counter.getKey();
            if (isPart(name)) {
                String hash = name.substring(0, HASH_END);
                missing -= byHash.containsKey(hash) ? 0 : counter.getValue();
                byHash.merge(hash, name.substring(TEXT_START), String::concat);
            }
        }
        List<String> texts = new ArrayList<>(byHash.values());
        if (missing > 0) {
            texts.add("The tasks gave more warnings than a job keeps. Their logs have all of them.");
        }
        return texts;
    }
}
