package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.api.Lookup;
import io.rondo.api.Mapper;
import io.rondo.engine.data.codec.Properties;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Gives the function of {@code rowNumber} each record that has waited, and its number. */
public final class NumberingMapper implements Mapper<Object, Object, Object, Object> {
    private final Lookup<Integer, Long> before;
    private final Function2<Object, Object, Object> result;

    /** Null if the records are whole. */
    private BiFunction<Object, Class<?>, BitSet> readBy;

    /** @param before for each task, the number of records in the tasks before it */
    NumberingMapper(Lookup<Integer, Long> before, Function2<Object, Object, Object> result) {
        this.before = before;
        this.result = result;
    }

    /** Has a failure show only the components that a function reads of a record, since the others have not travelled. */
    public void showOnly(BiFunction<Object, Class<?>, BitSet> components) {
        readBy = components;
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
        NumberSteps.Placed<?> place = (NumberSteps.Placed<?>) key;
        long number = before.get(place.task()) + place.number();
        Object numbered;
        try {
            numbered = result.apply(value, number);
        } catch (Exception | Error e) {
            e.addSuppressed(FailedAt.row(readBy != null && value instanceof Record ? shown(value, number) : value));
            throw e;
        }
        out.emit(place.key(), numbered);
    }

    private Object shown(Object record, long number) {
        BitSet read = readBy.apply(result, record.getClass());
        if (read.cardinality() >= record.getClass().getRecordComponents().length) {
            return record;
        }
        List<Properties.Property> all =
                Properties.of(record.getClass()).orElseThrow().all();
        return read.stream()
                .mapToObj(i -> all.get(i).name() + "=" + all.get(i).of(record) + ", ")
                .collect(Collectors.joining(
                        "", record.getClass().getSimpleName() + "[", "…] with the number " + number));
    }
}
