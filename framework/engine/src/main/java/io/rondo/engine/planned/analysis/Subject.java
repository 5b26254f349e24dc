package io.rondo.engine.planned.analysis;

/**
 * What a {@link RecordTracer} follows, and what a function may do with it besides reading it.
 *
 * @param record the class whose components are asked about
 * @param holder a plain record that the function is given in its place, or null
 * @param place the holder's component that is the record
 * @param result a plain record that the function may return with the record as a component, or null
 * @param unlessThrown whether to ignore what only the making of an exception does with the record
 */
record Subject(Class<?> record, Class<?> holder, int place, Class<?> result, boolean unlessThrown) {
    static Subject of(Class<?> record) {
        return new Subject(record, null, 0, null, false);
    }

    static Subject heldBy(Class<?> holder, int place) {
        return new Subject(holder.getRecordComponents()[place].getType(), holder, place, null, false);
    }

    static Subject wrappedIn(Class<?> result, Class<?> record) {
        return new Subject(record, null, 0, result, false);
    }

    static Subject unlessThrown(Class<?> record) {
        return new Subject(record, null, 0, null, true);
    }
}
