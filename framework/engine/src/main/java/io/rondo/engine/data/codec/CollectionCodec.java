package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * The codec of lists, sets, maps and optionals. It writes the number of elements, and each element with its length
 * before it. Elements whose order has no meaning are sorted by their bytes, so that equal sets or maps have equal
 * encodings.
 */
final class CollectionCodec<T> implements Codec<T> {
    private final String name;
    private final List<Codec<Object>> codecs;
    private final List<Delimited<Object>> elements;
    private final boolean sorted;
    private final Function<T, List<?>> toElements;
    private final Function<List<Object>, T> fromElements;

    /**
     * @param elements the codec of the elements; two for a map: of keys and of values
     * @param sorted whether the elements are sorted by their bytes
     * @param toElements lists the elements; for a map, keys and values alternate
     * @param fromElements the reverse of {@code toElements}
     */
    CollectionCodec(
            String name,
            List<Codec<Object>> elements,
            boolean sorted,
            Function<T, List<?>> toElements,
            Function<List<Object>, T> fromElements) {
        this.name = name;
        this.codecs = elements;
        this.elements = elements.stream().map(Delimited::new).toList();
        this.sorted = sorted;
        this.toElements = toElements;
        this.fromElements = fromElements;
    }

    @Override
    public void write(T value, ByteOutput out) {
        List<?> all = toElements.apply(value);
        out.writeLength(all.size());
        if (sorted) {
            writeSorted(all, out);
        } else {
            for (int first = 0; first < all.size(); first += elements.size()) {
                writeEntry(all, first, out);
            }
        }
    }

    private void writeSorted(List<?> all, ByteOutput out) {
        List<byte[]> encoded = new ArrayList<>();
        ByteOutput scratch = new ByteOutput(64);
        for (int first = 0; first < all.size(); first += elements.size()) {
            scratch.position = 0;
            writeEntry(all, first, scratch);
            encoded.add(Arrays.copyOf(scratch.bytes, scratch.position));
        }
        encoded.sort(Arrays::compareUnsigned);
        encoded.forEach(entry -> out.write(entry, 0, entry.length));
    }

    private void writeEntry(List<?> all, int first, ByteOutput out) {
        for (int i = 0; i < elements.size(); i++) {
            elements.get(i).write(all.get(first + i), out);
        }
    }

    @Override
    public T read(ByteInput in) {
        int count = in.readLength();
        List<Object> all = new ArrayList<>(Math.min(count, in.remaining()));
        while (all.size() < count) {
            for (int i = 0; i < elements.size(); i++) {
                all.add(elements.get(i).read(in));
            }
        }
        return fromElements.apply(all);
    }

    @Override
    public T copy(T value) {
        List<Object> all = new ArrayList<>(toElements.apply(value));
        for (int i = 0; i < all.size(); i++) {
            all.set(i, Copies.of(all.get(i), codecs.get(i % codecs.size())));
        }
        return fromElements.apply(all);
    }

    @Override
    public String name() {
        return name;
    }
}
