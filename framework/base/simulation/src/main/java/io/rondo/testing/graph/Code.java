package io.rondo.testing.graph;

/**
 * A function, mapper or reducer as an author writes it, and what the generator must know to use it.
 *
 * @param name ends in {@code ?} if the result may be null
 * @param takes the type of the values, or Object for any values, null too
 * @param takesToo the same for a second argument
 * @param key the type of the keys that a mapper or reducer emits
 */
record Code(Role role, String name, Class<?> takes, Class<?> takesToo, Class<?> key, Class<?> gives, Object body) {
    enum Role {
        MAP,
        /** Gives a key by which only equal values tie. */
        TOTAL_ORDER,
        FILTER,
        FLAT_MAP,
        TO_ITERABLE,
        TO_STREAM,
        WITH_KEY,
        MAPPER,
        /** Takes two values. */
        PAIR,
        /** Takes two values, of which any may be null. */
        OUTER_PAIR,
        COMBINER,
        /** Takes a group in any order. */
        GROUP,
        SORTED_GROUP,
        COGROUP,
        REDUCER,
        /** Makes a function of key and value from a lookup. */
        LOOKUP,
        /** Makes a reducer from a lookup. */
        LOOKUP_IN_REDUCER
    }

    boolean mayGiveNull() {
        return name.endsWith("?");
    }

    @Override
    public String toString() {
        return name;
    }
}
