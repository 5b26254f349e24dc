package io.rondo.base.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a component of a record as one, no or many fields, and collects them when it reads. */
interface ComponentSerializer {
    void write(CodedOutputStream out, int field, Object value, int depth) throws IOException;

    /** Reads a field and adds it to the values collected so far. {@code collected} is null at first. */
    Object add(CodedInputStream in, int wireType, Object collected, int depth) throws IOException;

    /** Returns the component's value. */
    Object finish(Object collected);

    /** Like {@link Wire#level}; the value may be null. */
    int level(Object value);

    private static int highest(FieldSerializer serializer, Collection<?> values) {
        return values.stream().mapToInt(serializer::level).max().orElse(SinceLevels.FIRST);
    }

    private static Object readOne(FieldSerializer serializer, CodedInputStream in, int wireType, int depth)
            throws IOException {
        if (wireType != serializer.wireType()) {
            throw new WireException("a field has the wire type " + wireType + " in place of " + serializer.wireType());
        }
        return serializer.read(in, depth);
    }

    /** A value or null. A missing primitive is zero. */
    record Single(FieldSerializer serializer, Object absent) implements ComponentSerializer {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            if (value != null) {
                serializer.write(out, field, value, depth);
            }
        }

        @Override
        public Object add(CodedInputStream in, int wireType, Object collected, int depth) throws IOException {
            return readOne(serializer, in, wireType, depth);
        }

        @Override
        public Object finish(Object collected) {
            return collected == null ? absent : collected;
        }

        @Override
        public int level(Object value) {
            return value == null ? SinceLevels.FIRST : serializer.level(value);
        }
    }

    /** An Optional. */
    record OptionalValue(FieldSerializer serializer) implements ComponentSerializer {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            if (value != null && ((Optional<?>) value).isPresent()) {
                serializer.write(out, field, ((Optional<?>) value).get(), depth);
            }
        }

        @Override
        public Object add(CodedInputStream in, int wireType, Object collected, int depth) throws IOException {
            return readOne(serializer, in, wireType, depth);
        }

        @Override
        public Object finish(Object collected) {
            return Optional.ofNullable(collected);
        }

        @Override
        public int level(Object value) {
            return value == null
                    ? SinceLevels.FIRST
                    : ((Optional<?>) value).map(serializer::level).orElse(SinceLevels.FIRST);
        }
    }

    /** A List. */
    record Repeated(FieldSerializer serializer) implements ComponentSerializer {
        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            if (value != null) {
                for (Object element : (List<?>) value) {
                    serializer.write(out, field, element, depth);
                }
            }
        }

        @Override
        @SuppressWarnings("unchecked")
        public Object add(CodedInputStream in, int wireType, Object collected, int depth) throws IOException {
            List<Object> list = collected == null ? new ArrayList<>() : (List<Object>) collected;
            list.add(readOne(serializer, in, wireType, depth));
            return list;
        }

        @Override
        public Object finish(Object collected) {
            return collected == null ? List.of() : List.copyOf((List<?>) collected);
        }

        @Override
        public int level(Object value) {
            return value == null ? SinceLevels.FIRST : highest(serializer, (List<?>) value);
        }
    }

    /** A Map: one message of key and value for each entry. */
    record Entries(RecordSerializer entry) implements ComponentSerializer {
        record Pair(Object key, Object value) {}

        @Override
        public void write(CodedOutputStream out, int field, Object value, int depth) throws IOException {
            if (value == null) {
                return;
            }
            List<byte[]> encoded = new ArrayList<>();
            for (Map.Entry<?, ?> pair : ((Map<?, ?>) value).entrySet()) {
                encoded.add(entry.encode(new Pair(pair.getKey(), pair.getValue()), depth + 1));
            }
            encoded.sort(Arrays::compareUnsigned);
            for (byte[] bytes : encoded) {
                out.writeByteArray(field, bytes);
            }
        }

        @Override
        @SuppressWarnings("unchecked")
        public Object add(CodedInputStream in, int wireType, Object collected, int depth) throws IOException {
            Map<Object, Object> map = collected == null ? new LinkedHashMap<>() : (Map<Object, Object>) collected;
            Pair pair = (Pair) readOne(entry, in, wireType, depth);
            if (pair.key() == null || pair.value() == null) {
                throw new WireException("a map's entry lacks its key or value");
            }
            map.put(pair.key(), pair.value());
            return map;
        }

        @Override
        public Object finish(Object collected) {
            return collected == null ? Map.of() : java.util.Collections.unmodifiableMap((Map<?, ?>) collected);
        }

        @Override
        public int level(Object value) {
            return value == null
                    ? SinceLevels.FIRST
                    : highest(
                            entry,
                            ((Map<?, ?>) value)
                                    .entrySet().stream()
                                            .map(pair -> new Pair(pair.getKey(), pair.getValue()))
                                            .toList());
        }
    }
}
