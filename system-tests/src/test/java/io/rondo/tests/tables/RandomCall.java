package io.rondo.tests.tables;

/**
 * A few calls of the API as source code, which make one dataset of one or two others.
 *
 * @param other null if it takes one dataset
 * @param needs the keys that its input must have: the name of their class, or one of the constants
 * @param leaves the keys of its result; {@link #ANY_KEYS} if they stay
 */
record RandomCall(Schema input, Schema other, Schema result, String needs, String leaves, Order order, String source) {
    static final String ANY_KEYS = "any";
    static final String POSITIONS = "positions";
    static final String NO_KEYS = "none";
    /** Neither positions nor none. */
    static final String OWN_KEYS = "own";

    /** What is promised of the order in which the result is written. */
    enum Order {
        NONE,
        OF_INPUT,
        OF_KEYS,
        OF_VALUES
    }

    boolean takes(Schema schema, String keys) {
        return schema.equals(input)
                && switch (needs) {
                    case ANY_KEYS -> true;
                    case OWN_KEYS -> !keys.equals(POSITIONS) && !keys.equals(NO_KEYS);
                    default -> needs.equals(keys);
                };
    }

    /** Whether it sorts all records, and not only those of each group. */
    boolean sorts() {
        return source.contains(".sorted()") || source.contains("in.sortedBy");
    }

    boolean limits() {
        return source.contains(".limit(");
    }

    /** A class of this name that is a {@link CompiledCall}. The code is static, so that its classes are too. */
    String asClass(String name) {
        String keys = Character.isUpperCase(needs.charAt(0)) ? needs : "Object";
        return """
            public static final class %s implements CompiledCall {
            public Dataset<?, ?> apply(Dataset<?, ?> a, Dataset<?, ?> b, Counter seen) { return call(a, b, seen); }
            static Dataset<?, ?> call(Dataset<?, ?> first, Dataset<?, ?> second, Counter seen) {
            var in = (Dataset<%s, %s>) first;
            var other = (Dataset<Object, %s>) second;
            %s
            }}
            """.formatted(name, keys, input.name(), other == null ? "Object" : other.name(), source);
    }
}
