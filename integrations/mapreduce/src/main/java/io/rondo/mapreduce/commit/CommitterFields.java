package io.rondo.mapreduce.commit;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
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

    /** Shows changes within an object too, if it can be serialized. */
    private static Object fingerprint(Object value) {
        return serialized(value).<Object>map(HexFormat.of()::formatHex).orElse(System.identityHashCode(value));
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

    /** The fields that have changed since, by name. One that cannot be serialized has no bytes. */
    byte[] changes() {
        Map<String, byte[]> changed = new TreeMap<>();
        fields.forEach((name, field) -> {
            if (!fingerprint(value(field)).equals(before.get(name))) {
                changed.put(name, serialized(value(field)).orElse(new byte[0]));
            }
        });
        return serialized(changed).orElseThrow();
    }

    /** Applies the {@link #changes} of another committer of the job. Returns the fields that could not be carried. */
    List<String> restore(byte[] changes) throws IOException, ReflectiveOperationException {
        List<String> lost = new ArrayList<>();
        for (Map.Entry<?, ?> change : ((Map<?, ?>) deserialized(changes)).entrySet()) {
            byte[] value = (byte[]) change.getValue();
            if (value.length == 0) {
                lost.add((String) change.getKey());
            } else {
                fields.get((String) change.getKey()).set(committer, deserialized(value));
            }
        }
        return lost;
    }

    private Object deserialized(byte[] bytes) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes)) {
            @Override
            protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
                return Class.forName(type.getName(), false, committer.getClass().getClassLoader());
            }
        }) {
            return in.readObject();
        }
    }
}
