package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Encodes a key that is a list or a pair as its elements, one after the other. Such keys are ordered by their first
 * elements that differ, and a list comes before the longer ones that it begins. For one thread.
 */
final class SequenceCodec<T> implements Codec<T> {
    private final String name;
    private final List<KeyComponent> elements;
    private final Function<T, List<?>> toElements;
    private final Function<List<Object>, T> fromElements;

    /** @param codecs of the elements, in turn */
    SequenceCodec(
            DataType type,
            List<Codec<Object>> codecs,
            Function<T, List<?>> toElements,
            Function<List<Object>, T> fromElements) {
        this.name = type + codecs.stream().map(Codec::name).toList().toString();
        this.elements = codecs.stream()
                .map(codec -> new KeyComponent(codec, "element of " + type, false, false))
                .toList();
        this.toElements = toElements;
        this.fromElements = fromElements;
    }

    @Override
    public void write(T value, ByteOutput out) {
        out.writeByte(1); // no bytes would be the null key
        int index = 0;
        for (Object element : toElements.apply(value)) {
            elements.get(index++ % elements.size()).write(element, out);
        }
    }

    @Override
    public T read(ByteInput in) {
        in.position++;
        List<Object> all = new ArrayList<>();
        while (in.remaining() > 0) {
            all.add(elements.get(all.size() % elements.size()).read(in));
        }
        return fromElements.apply(all);
    }

    @Override
    public boolean ordered() {
        return elements.stream().allMatch(KeyComponent::ordered);
    }

    @Override
    public String name() {
        return name;
    }
}
