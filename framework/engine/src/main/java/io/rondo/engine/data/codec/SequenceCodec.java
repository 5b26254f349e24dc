package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Encodes a key that is a list or a pair as its elements, one after the other. Such keys are ordered by their first
 * elements that differ, and a list comes before the longer ones that it begins. For one thread.
 *
 * @param elements the codecs of the elements, in turn
 */
record SequenceCodec<T>(
        String name,
        List<KeyComponent> elements,
        Function<T, List<?>> toElements,
        Function<List<Object>, T> fromElements)
        implements Codec<T> {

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
}
