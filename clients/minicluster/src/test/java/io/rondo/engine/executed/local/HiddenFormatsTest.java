package io.rondo.engine.executed.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Program;
import io.rondo.engine.planned.job.JobClassLoader;
import io.rondo.engine.recorded.Plans;
import io.rondo.testing.Rounds;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random programs hide a static date format behind each way in which code is reached without being named. Such a step gets no second
 * thread. Its twin has a thread-safe format in the same place and does get threads, so the hidden format alone is what was found.
 */
@Tag("slow")
class HiddenFormatsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    /**
     * @param declarations of a type {@code T}, with {@code FORMATTED} where it formats its time
     * @param made an expression for a {@code T} of the time {@code n}
     * @param used an expression that makes the JDK or Rondo reach the format through the object {@code t}
     * @param shuffles whether a codec can carry a {@code T}
     */
    private record Hiding(String name, String declarations, String made, String used, boolean shuffles) {}

    private static final List<Hiding> HIDINGS = List.of(
            new Hiding(
                    "toString",
                    "record T(long n) { public String toString() { return FORMATTED; } }",
                    "new T(n)",
                    "\"at \" + t",
                    true),
            new Hiding(
                    "equals",
                    "record T(long n) { public boolean equals(Object o) { return FORMATTED.isEmpty(); } }",
                    "new T(n)",
                    "List.of(\"x\").contains(t)",
                    true),
            new Hiding(
                    "hashCode",
                    "record T(long n) { public int hashCode() { return FORMATTED.hashCode(); } }",
                    "new T(n)",
                    "Objects.hashCode(t)",
                    true),
            new Hiding(
                    "compareTo",
                    "record T(long n) implements Comparable<T> { public int compareTo(T o) { return FORMATTED.length(); } }",
                    "new T(n)",
                    "new TreeSet<>(List.of(t)).size()",
                    true),
            new Hiding("iterator", """
                    record T(long n) implements Iterable<String> { public Iterator<String> iterator() { return new Times(n); } }
                    static final class Times implements Iterator<String> {
                        final long n; boolean done; Times(long n) { this.n = n; }
                        public boolean hasNext() { return !done; }
                        public String next() { done = true; return FORMATTED; }
                    }""", "new T(n)", "String.join(\",\", t)", false),
            new Hiding("comparator", """
                    record T(TreeSet<Long> times) {}
                    static TreeSet<Long> times(long first) {
                        TreeSet<Long> times = new TreeSet<>((Long n, Long m) -> FORMATTED.length());
                        times.add(first);
                        return times;
                    }""", "new T(times(n))", "t.times().contains(7L)", false),
            new Hiding("subclass", """
                    static class T { long n; public String toString() { return "plain"; } }
                    static final class Sub extends T { public String toString() { return FORMATTED; } }
                    static T of(long n) { T t = n < 0 ? new T() : new Sub(); t.n = n; return t; }""", "of(n)", "String.valueOf(t)", true),
            new Hiding("part of a part", """
                    record Time(long n) { public String toString() { return FORMATTED; } }
                    record T(List<Time> times) {}""", "new T(List.of(new Time(n)))", "String.format(\"%s\", t)", true),
            new Hiding(
                    "constructor",
                    "record T(long n) { T { if (FORMATTED.isEmpty()) throw new IllegalArgumentException(); } }",
                    "new T(n)",
                    "t.n()",
                    true),
            new Hiding("enum", """
                    enum Style { LONG { public String toString() { long n = 1; return FORMATTED; } } }
                    record T(long n) {}""", "new T(n)", "Style.valueOf(\"LONG\") + \"\" + t.n()", true),
            new Hiding("static constant", """
                    record Epoch(long n) { public String toString() { return FORMATTED; } }
                    static final Epoch EPOCH = new Epoch(0);
                    record T(long n) {}""", "new T(n)", "t.n() + \" since \" + EPOCH", true),
            new Hiding("static initialiser", """
                    static final class Lazy { static final String EPOCH = at(0); static String at(long n) { return FORMATTED; } }
                    record T(long n) {}""", "new T(n)", "Lazy.EPOCH + t.n()", true));

    /** Where the step's object comes from. */
    private enum Source {
        MADE,
        INPUT,
        LOOKUP
    }

    private enum Step {
        LAMBDA,
        MAPPER,
        REDUCER
    }

    private record Case(Hiding hiding, Source source, Step step, boolean safe) {
        String text(String name) {
            String body = switch (source) {
                case MADE -> "long n = value; T t = " + hiding.made + ";";
                case INPUT -> "T t = value;";
                case LOOKUP -> "T t = table.get(value);";
            };
            String type = source == Source.INPUT ? "T" : "Long";
            // The other steps keep to the task's thread, so that each lent thread is one of the step under test.
            String made = "numbers.map((Long n) -> " + hiding.made + ").perTask()";
            String rows = source == Source.INPUT ? made : "numbers";
            String call = switch (step) {
                case LAMBDA ->
                    ".map((" + type + " value) -> { " + body + " return String.valueOf((Object) (" + hiding.used
                            + ")); })";
                case MAPPER -> ".map(new Each(table))";
                case REDUCER -> ".reduce(new Groups(table))";
            };
            return """
                import io.rondo.api.*;
                import java.util.*;
                public final class NAME implements Program {
                    static final FORMAT;
                    DECLARATIONS
                    record Each(Lookup<Long, T> table) implements Mapper<Long, TYPE, Long, String> {
                        public void map(Long key, TYPE value, Emitter<Long, String> out) { BODY }
                    }
                    record Groups(Lookup<Long, T> table) implements Reducer<Long, TYPE, Long, String> {
                        public void reduce(Long key, Iterable<TYPE> values, Emitter<Long, String> out) { for (TYPE value : values) { BODY } }
                    }
                    public void define(Plan plan, Args args) {
                        var numbers = plan.read(Range.of(20, 1)).mapWithKey((n, none) -> n).perTask().keyBy(n -> n).perTask();

                        Lookup<Long, T> table = TABLE;
                        ROWS.write(Text.values(args.get(0)));
                    }
                }
                """.replace("NAME", name)
                    .replace(
                            "FORMAT;",
                            safe
                                    ? "java.time.format.DateTimeFormatter TIME = java.time.format.DateTimeFormatter.ISO_INSTANT;"
                                    : "java.text.DateFormat TIME = new java.text.SimpleDateFormat(\"HH:mm\");")
                    .replace("DECLARATIONS", hiding.declarations)
                    .replace(
                            "FORMATTED",
                            safe ? "TIME.format(java.time.Instant.ofEpochMilli(n))" : "TIME.format(new Date(n))")
                    .replace("TYPE", type)
                    .replace("BODY", body + " out.emit(key, String.valueOf((Object) (" + hiding.used + ")));")
                    .replace("TABLE", source == Source.LOOKUP ? made + ".lookup()" : "null")
                    .replace("ROWS", rows + call);
        }

        @Override
        public String toString() {
            return hiding.name + ", " + source + ", " + step + (safe ? ", thread-safe" : "") + "; seed " + SEED;
        }
    }

    @TempDir
    Path directory;

    /** Each way of hiding meets each source, in a random kind of step. */
    private static List<Case> cases(Random random) {
        List<Case> cases = new ArrayList<>();
        for (int round = 0; round < Rounds.of(1, 4); round++) {
            for (Hiding hiding : HIDINGS) {
                for (Source source : Source.values()) {
                    Step step = Step.values()[random.nextInt(source == Source.INPUT && !hiding.shuffles ? 2 : 3)];
                    if (source != Source.LOOKUP || hiding.shuffles) {
                        cases.add(new Case(hiding, source, step, false));
                        cases.add(new Case(hiding, source, step, true));
                    }
                }
            }
        }
        return cases;
    }

    @Test
    void noStepThatCanReachASharedFormatIsCalledFromASecondThread() throws Exception {
        List<Case> cases = cases(new Random(SEED));
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"), "-d", directory.toString()));
        for (int i = 0; i < cases.size(); i++) {
            arguments.add(Files.writeString(
                            directory.resolve("Job" + i + ".java"), cases.get(i).text("Job" + i))
                    .toString());
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));

        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new JobClassLoader(List.of(directory.toUri().toURL()), before)) {
            Thread.currentThread().setContextClassLoader(loader);
            for (int i = 0; i < cases.size(); i++) {
                check(cases.get(i), loader.loadClass("Job" + i).asSubclass(Program.class));
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private void check(Case hidden, Class<? extends Program> program) throws Exception {
        ThreadedRun run = ThreadedRun.of(
                () -> Plans.program(program), List.of(directory.resolve("out").toString()), Map.of());
        List<String> reasons = run.reasons().stream()
                .filter(reason -> !reason.contains("perTask"))
                .toList();
        assertEquals(20, run.lines().size(), hidden::toString);
        if (hidden.safe) {
            assertEquals(List.of(), reasons, hidden::toString);
            // A row that has no exact copy, and a lookup that is no plain data, keep even a stateless step on the
            // task's thread.
            assertTrue(run.lentThreads() > 0 || hidden.source != Source.MADE, hidden::toString);
        } else {
            assertEquals(0, run.lentThreads(), hidden::toString);
            assertTrue(reasons.stream().anyMatch(reason -> reason.contains(".TIME")), () -> hidden + ": " + reasons);
        }
    }
}
