package io.rondo.testing.driver;

import io.rondo.api.Emitter;
import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.attempt.SharedObjects;
import io.rondo.testing.driver.RecordingContext.Given;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The base of all drivers: expected results and their comparison. A driver can run several times; each run creates the
 * code under test anew if it was given as a class.
 *
 * @param <K> the type of emitted keys
 * @param <V> the type of emitted values
 * @param <S> the driver itself
 */
public abstract class Driver<K, V, S extends Driver<K, V, S>> {
    private final String subject;
    private final List<Pair<K, V>> expected = new ArrayList<>();
    private final Map<String, List<Pair<Object, Object>>> expectedOutputs = new TreeMap<>();
    private final Map<String, Long> expectedCounters = new TreeMap<>();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, Path> files = new LinkedHashMap<>();
    private boolean ordered = true;

    Driver(String subject) {
        this.subject = subject;
    }

    abstract S self();

    abstract List<? extends Pair<?, ?>> inputs();

    abstract Outcome<K, V> run(Given given) throws Exception;

    /** Expects a record after those expected before. Records that are not expected fail the test. */
    public S expect(K key, V value) {
        expected.add(new Pair<>(key, value));
        return self();
    }

    /** Expects a record in a named output, see {@code TaskContext.output}. */
    public S expectIn(String output, Object key, Object value) {
        expectedOutputs.computeIfAbsent(output, name -> new ArrayList<>()).add(new Pair<>(key, value));
        return self();
    }

    /** Expects a counter's final value. Other counters are not checked. */
    public S expectCounter(String group, String name, long value) {
        expectedCounters.put(group + "." + name, value);
        return self();
    }

    /** Accepts the expected records in any order. */
    public S inAnyOrder() {
        ordered = false;
        return self();
    }

    /** Sets a setting of the job, like {@code -D}. */
    public S setting(String name, String value) {
        settings.put(name, value);
        return self();
    }

    /** Gives the code under test a file, like {@code --files}; see {@code TaskContext.file}. */
    public S file(String name, Path local) {
        files.put(name, local);
        return self();
    }

    /**
     * Runs the code under test and returns its results without comparing them.
     *
     * @throws Exception unchanged from the code under test
     */
    public final Outcome<K, V> run() throws Exception {
        try (SharedObjects shared = new SharedObjects()) {
            return run(new Given(settings, files, shared));
        }
    }

    /**
     * Runs the code under test and compares its results with the expected ones.
     *
     * @throws AssertionError if they differ; shows both side by side
     * @throws Exception unchanged from the code under test
     */
    public final void verify() throws Exception {
        Outcome<K, V> outcome = run();
        ResultComparison comparison = new ResultComparison(ordered);
        comparison.given(inputs());
        comparison.records("records", expected, outcome.emitted());
        Map<String, List<Pair<Object, Object>>> outputs = new TreeMap<>(outcome.outputs());
        expectedOutputs.keySet().forEach(name -> outputs.putIfAbsent(name, List.of()));
        outputs.forEach((name, actual) -> comparison.records(
                "records in the output " + name, expectedOutputs.getOrDefault(name, List.of()), actual));
        comparison.counters(expectedCounters, outcome.counters());
        comparison.conclude(subject);
    }

    /** An emitter that adds copies of its arguments to the list. */
    static <K, V> Emitter<K, V> into(List<Pair<K, V>> list) {
        return (key, value) -> list.add(new Pair<>(Serialised.copy(key), Serialised.copy(value)));
    }

    /** Creates an instance like a job does. */
    static <T> T instance(Class<? extends T> type) {
        try {
            Constructor<? extends T> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalPlan(
                    type.getName()
                            + " cannot be instantiated: it needs a constructor without parameters, and must be static if"
                            + " it is nested.",
                    e);
        }
    }
}
