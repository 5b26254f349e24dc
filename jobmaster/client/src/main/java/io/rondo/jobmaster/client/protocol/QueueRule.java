package io.rondo.jobmaster.client.protocol;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Since;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What an administrator has said about a queue. A property is null if it was not given.
 *
 * @param name of a named queue, of a person's queue ({@link #personal}), or {@link #EVERY_PERSON}
 * @param share queues of one priority that want slots get them in proportion to this
 * @param limit the most slots that the queue's jobs get together, or {@link #NO_LIMIT}
 * @param priority a queue gets a slot only if none with a higher priority can use it
 * @param submitters people and {@code @groups} with commas between them, or {@link #EVERYBODY}
 * @param memory the most that a job may ask for each of its tasks; in force, null means no limit
 */
public record QueueRule(String name, Integer share, Integer limit, Integer priority, String submitters, Memory memory) {
    /** A record of its own, since a master without its level would drop the limit. */
    @Since(5)
    public record Memory(long bytes) {
        public static final Memory NO_LIMIT = new Memory(Long.MAX_VALUE);
    }

    /** A rule that says nothing of memory. */
    public QueueRule(String name, Integer share, Integer limit, Integer priority, String submitters) {
        this(name, share, limit, priority, submitters, null);
    }

    public static final int NO_LIMIT = Integer.MAX_VALUE;
    public static final String EVERYBODY = "*";

    /** The name of the rule from which each person's queue takes what its own rule does not say. */
    public static final String EVERY_PERSON = "user.*";

    /** What holds where no rule says otherwise. */
    public static final QueueRule DEFAULT = new QueueRule(EVERY_PERSON, 1, NO_LIMIT, 0, EVERYBODY);

    private static final String PERSONAL = "user.";
    private static final int MAX_SHARE = 10_000;
    private static final int MAX_PRIORITY = 100;

    /** The name of the queue that a person's jobs go to unless they name another. */
    public static String personal(String user) {
        return PERSONAL + user;
    }

    public static boolean isPersonal(String queue) {
        return queue.startsWith(PERSONAL);
    }

    /** A rule that says nothing. */
    public static QueueRule of(String name) {
        return new QueueRule(name, null, null, null, null);
    }

    /**
     * Reads a name and properties, such as {@code etl share=3 limit=none}. Throws USER {@code bad-queue}.
     *
     * @param words at least the name
     */
    public static QueueRule parse(List<String> words) {
        QueueRule rule = of(words.get(0));
        Set<String> given = new HashSet<>();
        for (String word : words.subList(1, words.size())) {
            String key = word.substring(0, word.indexOf('=') + 1);
            rule = rule.with(key, word.substring(key.length()));
            require(given.add(key), key + " is given twice.");
        }
        rule.check();
        return rule;
    }

    private QueueRule with(String key, String value) {
        return switch (key) {
            case "share=" -> new QueueRule(name, number(key, value), limit, priority, submitters, memory);
            case "limit=" ->
                new QueueRule(
                        name,
                        share,
                        value.equals("none") ? NO_LIMIT : number(key, value),
                        priority,
                        submitters,
                        memory);
            case "priority=" -> new QueueRule(name, share, limit, number(key, value), submitters, memory);
            case "submitters=" -> new QueueRule(name, share, limit, priority, value, memory);
            case "memory=" -> new QueueRule(name, share, limit, priority, submitters, parseMemory(value));
            default ->
                throw RondoException.user(
                        "bad-queue",
                        "A queue has share=N, limit=N or none, priority=N, submitters=NAMES and memory=SIZE or none, not "
                                + key + value + ".");
        };
    }

    private static Memory parseMemory(String value) {
        if (value.equals("none")) {
            return Memory.NO_LIMIT;
        }
        require(
                value.matches("(?i)\\d{1,6}[mgt]|0"),
                "memory= takes a size such as 512m or 4g, or none, not '" + value + "'.");
        return new Memory(new TaskRequests(Map.of(SettingKey.TASK_MEMORY.key(), value)).memory());
    }

    /** The most bytes that a job may ask for each of its tasks; empty if there is no limit. */
    public OptionalLong memoryLimit() {
        return memory == null || memory.equals(Memory.NO_LIMIT)
                ? OptionalLong.empty()
                : OptionalLong.of(memory.bytes());
    }

    private static int number(String key, String value) {
        require(value.matches("-?\\d{1,9}"), key + " takes a whole number of up to nine digits, not '" + value + "'.");
        return Integer.parseInt(value);
    }

    /** Throws USER {@code bad-queue} unless the name and the given properties are valid. */
    public void check() {
        require(
                name != null
                        && name.matches("user\\.\\P{Cc}{1,255}|[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._-]{0,63}")
                        && !name.equals(PERSONAL),
                "A queue's name has up to 64 letters, digits, dots, hyphens and underscores, or is user.NAME or user.*.");
        require(
                share == null || share >= 1 && share <= MAX_SHARE,
                "A share is from 1 to " + MAX_SHARE + ", not " + share + ".");
        require(limit == null || limit >= 0, "A limit is a number of slots or none, not " + limit + ".");
        require(
                priority == null || priority >= -MAX_PRIORITY && priority <= MAX_PRIORITY,
                "A priority is from -" + MAX_PRIORITY + " to " + MAX_PRIORITY + ", not " + priority + ".");
        require(memory == null || memory.bytes() >= 0, "A limit of memory cannot be negative.");
        if (submitters != null) {
            require(
                    !isPersonal(name),
                    "A person's queue takes the jobs of that person alone, so it has no submitters.");
            require(
                    submitterList().stream().allMatch(one -> one.matches("@?[^@\\s\\p{Cc}]\\P{Cc}*")),
                    "Submitters are people and @groups with commas between them, or * for everybody.");
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw RondoException.user("bad-queue", otherwise);
        }
    }

    /** This rule, with the properties of {@code base} where it has none. */
    public QueueRule over(QueueRule base) {
        return new QueueRule(
                name,
                share != null ? share : base.share,
                limit != null ? limit : base.limit,
                priority != null ? priority : base.priority,
                submitters != null ? submitters : base.submitters,
                memory != null ? memory : base.memory);
    }

    /** Whether a person who is in these groups may submit jobs to the queue. */
    public boolean admits(String user, Collection<String> groups) {
        if (isPersonal(name)) {
            return name.equals(personal(user));
        }
        return submitterList().stream()
                .anyMatch(one -> one.startsWith("@")
                        ? groups.contains(one.substring(1))
                        : one.equals(EVERYBODY) || one.equals(user));
    }

    /** The people and {@code @groups} who may submit, or {@link #EVERYBODY}. Empty for a person's queue. */
    public List<String> submitterList() {
        return isPersonal(name)
                ? List.of()
                : List.of(Objects.requireNonNullElse(submitters, EVERYBODY).split(",", -1));
    }
}
