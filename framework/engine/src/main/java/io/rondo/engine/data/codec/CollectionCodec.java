package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The codec of lists, sets, maps and optionals. It writes the number of elements, and each element with its length
 * before it. Elements whose order has no meaning are sorted by their bytes, so that equal sets or maps have equal
 * encodings.
 *
 * @param codecs that of the elements; two for a map: of keys and of values
 * @param elements the same codecs, with the lengths
 * @param sorted whether the elements are sorted by their bytes
 * @param toElements lists the elements; for a map, keys and values alternate
 * @param fromElements the reverse of {@code toElements}
 */
record CollectionCodec<T>(
        String name,
        List<Codec<Object>> codecs,
        List<Delimited<Object>> elements,
        boolean sorted,
        Function<T, List<?>> toElements,
        Function<List<Object>, T> fromElements)
        implements Codec<T> {
    /** Up to this many entries are sorted by insertion. */
    private static final int FEW = 32;

    /** Lets the last entry be compared and copied in whole words. */
    private static final int PADDING = 16;

    CollectionCodec(
            String name,
            List<Codec<Object>> codecs,
            boolean sorted,
            Function<T, List<?>> toElements,
            Function<List<Object>, T> fromElements) {
        this(name, codecs, codecs.stream().map(Delimited::new).toList(), sorted, toElements, fromElements);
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

    /** Writes the entries as they come, and then again over themselves in their order. */
    private void writeSorted(List<?> all, ByteOutput out) {
        int first = out.position;
        int[] starts = new int[all.size() / elements.size() + 1];
        for (int entry = 0; entry < starts.length - 1; entry++) {
            writeEntry(all, entry * elements.size(), out);
            starts[entry + 1] = out.position - first;
        }
        byte[] entries = Arrays.copyOfRange(out.bytes, first, out.position + PADDING);
        out.position = first;
        for (int entry : inOrder(entries, starts)) {
            out.write(entries, starts[entry], starts[entry + 1] - starts[entry]);
        }
    }

    private static int[] inOrder(byte[] entries, int[] starts) {
        int count = starts.length - 1;
        if (count > FEW) {
            return IntStream.range(0, count)
                    .boxed()
                    .sorted((one, other) -> compare(entries, starts, one, other))
                    .mapToInt(Integer::intValue)
                    .toArray();
        }
        int[] order = new int[count];
        for (int entry = 1; entry < count; entry++) {
            int place = entry;
            for (; place > 0 && compare(entries, starts, order[place - 1], entry) > 0; place--) {
                order[place] = order[place - 1];
            }
            order[place] = entry;
        }
        return order;
    }

    /** No entry is a prefix of another, so the bytes after a short one decide only between equal entries. */
    private static int compare(byte[] entries, int[] starts, int one, int other) {
        long left = Long.reverseBytes(ByteScan.word(entries, starts[one]));
        long right = Long.reverseBytes(ByteScan.word(entries, starts[other]));
        return left != right
                ? Long.compareUnsigned(left, right)
                : Arrays.compareUnsigned(
                        entries, starts[one], starts[one + 1], entries, starts[other], starts[other + 1]);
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
}
