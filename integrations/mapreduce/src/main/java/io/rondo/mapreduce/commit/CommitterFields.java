package io.rondo.mapreduce.commit;

import io.rondo.base.wire.Wire;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.hadoop.mapreduce.OutputCommitter;

/**
 * Carries what {@code setupJob} leaves in a committer's fields to the process that calls {@code commitJob}. Hadoop calls
 * both on one object, and some committers rely on that.
 */
final class CommitterFields {
    private final OutputCommitter committer;
    private final Map<String, Field> fields = new TreeMap<>();
    private final Map<String, Object> before = new HashMap<>();

    private record Change(String field, FieldValue value) {}

    private record Changes(List<Change> carried, List<String> lost) {}

    /** Remembers the fields as they are now. */
    CommitterFields(OutputCommitter committer) {
        this.committer = committer;
        for (Class<?> type : Committers.ownClasses(committer)) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible()) {
                    fields.put(type.getName() + "." + field.getName(), field);
                }
            }
        }
        fields.forEach((name, field) -> before.put(name, fingerprint(value(field))));
    }

    private Object value(Field field) {
        try {
            return field.get(committer);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field was made accessible", e);
        }
    }

    /** Shows changes within an object too, if it has a form as bytes. Java's form is only compared, never read. */
    private static Object fingerprint(Object value) {
        return FieldValue.of(value)
                .map(carried -> Wire.of(FieldValue.class).encode(carried))
                .or(() -> serialized(value))
                .<Object>map(HexFormat.of()::formatHex)
                .orElse(System.identityHashCode(value));
    }

    private static Optional<byte[]> serialized(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.of(bytes.toByteArray());
    }

    /** The fields that have changed since. */
    byte[] changes() {
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>());
        fields.forEach((name, field) -> {
            if (!fingerprint(value(field)).equals(before.get(name))) {
                FieldValue.of(value(field))
                        .ifPresentOrElse(
                                value -> changes.carried().add(new Change(name, value)),
                                () -> changes.lost().add(name));
            }
        });
        return Wire.of(Changes.class).encode(changes);
    }

    /** Applies the {@link #changes} of another committer of the job. Returns the fields that could not be carried. */
    List<String> restore(byte[] bytes) throws IOException, ReflectiveOperationException {
        Changes changes = Wire.of(Changes.class).decode(bytes);
        for (Change change : changes.carried()) {
            fields.get(change.field())
                    .set(committer, change.value().make(committer.getClass().getClassLoader()));
        }
        return changes.lost();
    }
}
