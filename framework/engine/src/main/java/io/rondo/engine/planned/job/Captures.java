package io.rondo.engine.planned.job;

import io.rondo.api.Program;
import io.rondo.engine.planned.analysis.CapturedValues;
import io.rondo.engine.planned.analysis.TaskCode;
import io.rondo.engine.planned.analysis.ValueSlot;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * What the functions of the client's definition hold, for a task's {@link CaptureCheck}. A value may be a secret, so there are only
 * keyed digests. They travel with their key in the job file, which is in no journal, history or page, and is removed with the job.
 *
 * @param key random, and new for each job
 * @param digests by the names of the {@link ValueSlot}s that hold something
 * @param places where the program uses the slots, by the first parts of their names
 */
public record Captures(String key, Map<String, Long> digests, Map<String, String> places, List<StaticField> statics) {
    /** Tells this process from others. */
    private static final long PROCESS = UUID.randomUUID().getLeastSignificantBits();

    /** @param identity equal for a task that has the client's very class, and so has nothing to compare */
    public record StaticField(String type, String name, long identity) {
        String slot() {
            return type + "." + name;
        }
    }

    /**
     * The client's side. It is to be taken before any function runs, as for a sample.
     *
     * @param identities as in {@link CapturedValues#identities}, for tasks that may share objects with the client
     */
    public record Taken(Captures captures, Set<Integer> identities) {}

    static Taken of(Program program, JobPlan plan, TaskCode code) {
        CapturedValues values = new CapturedValues(program, Set.of());
        Map<String, String> places = new HashMap<>();
        for (Step step : plan.steps()) {
            values.addStep(plan, step);
            places.put(Integer.toString(step.id()), "The step " + step.shown());
        }
        List<StaticField> statics = new ArrayList<>();
        for (Map.Entry<Field, String> read : code.settledStaticFields().entrySet()) {
            Class<?> type = read.getKey().getDeclaringClass();
            StaticField field = new StaticField(type.getName(), read.getKey().getName(), identityOf(type));
            statics.add(field);
            values.addStatic(field.slot(), read.getKey());
            places.put(field.slot(), "The code at " + read.getValue());
        }
        Captures captures = new Captures(UUID.randomUUID().toString(), new HashMap<>(), places, statics);
        for (Map.Entry<String, ValueSlot> slot : values.slots().entrySet()) {
            // What the client lacks may be meant to be found where tasks run, as a password is.
            if (slot.getValue().hash() != 0) {
                captures.digests.put(slot.getKey(), captures.digestOf(slot.getValue()));
            }
        }
        return new Taken(captures, values.identities());
    }

    static long identityOf(Class<?> type) {
        return PROCESS + System.identityHashCode(type);
    }

    long digestOf(ValueSlot slot) {
        return digest(slot.name(), Long.toString(slot.hash()));
    }

    /** The first bytes of SHA-256 of the key, a name and its value. Since the rest is dropped, a digest cannot be extended. */
    public long digest(String name, String value) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return ByteBuffer.wrap(
                            digest.digest(String.join("\0", key, name, value).getBytes(StandardCharsets.UTF_8)))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return digests.size() + " digests";
    }
}
