package io.rondo.mapreduce.format;

import io.rondo.api.IllegalPlan;
import io.rondo.mapreduce.writable.PlainType;
import io.rondo.mapreduce.writable.Writables;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.io.DataOutputBuffer;
import org.apache.hadoop.io.Writable;

/** Turns the keys or the values that a reader reuses into objects of the program's own. For one thread. */
final class Detached<T> {
    private final Class<T> type;
    private final String what;
    private final DataOutputBuffer output = new DataOutputBuffer();
    private final DataInputBuffer input = new DataInputBuffer();

    /** The class of the last object, for which the next two fields hold. */
    private Class<?> found;

    private Optional<PlainType<?, ?>> plain = Optional.empty();
    private Optional<Supplier<Writable>> maker = Optional.empty();

    /** @param what "keys" or "values" */
    Detached(Class<T> type, String what) {
        this.type = type;
        this.what = what;
    }

    T of(Object read) throws IOException {
        if (read == null) {
            return null;
        }
        if (read.getClass() != found) {
            meet(read.getClass());
        }
        if (plain.isPresent()) {
            return type.cast(plain.get().unwrap(read));
        }
        return type.cast(maker.isPresent() ? copy((Writable) read) : read);
    }

    private void meet(Class<?> actual) {
        plain = PlainType.ofWritable(actual.getName()).filter(one -> one.type() == type);
        if (plain.isEmpty() && !type.isAssignableFrom(actual)) {
            throw new IllegalPlan("The format's " + what + " are " + actual.getName() + ", which cannot be read as "
                    + type.getSimpleName() + ". Read them with " + PlainType.literalFor(actual.getName()) + ".");
        }
        maker = Writables.maker(actual);
        found = actual;
    }

    /** Rows of databases are often Writables in name only, and write nothing. A copy would be empty. */
    private Writable copy(Writable read) throws IOException {
        read.write(output.reset());
        if (output.getLength() == 0) {
            return read;
        }
        input.reset(output.getData(), output.getLength());
        Writable copy = maker.orElseThrow().get();
        copy.readFields(input);
        return copy;
    }
}
