package io.rondo.api.codec;

/**
 * Lets a class of yours or of a library be a value, a key and a column, by converting it to a type that Rondo knows.
 * Name your implementation in the resource {@code META-INF/services/io.rondo.api.codec.ValueCodec} of the job's jar. It
 * must be public, with a public constructor without parameters, and several threads may call it.
 *
 * <p>Keys are equal and are sorted as their stored forms are. Standard types, records and data classes keep their own
 * encoding.
 *
 * @param <T> the class, as fields and functions declare it
 * @param <S> its stored form: a standard type, or a record of such
 */
public interface ValueCodec<T, S> {
    /** Is not given null, and must not return it. */
    S encode(T value);

    /** Returns a new object, unless these cannot change. */
    T decode(S stored);
}
