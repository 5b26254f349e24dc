package io.rondo.formats.parquet.write;

import io.rondo.formats.row.ScalarType;

/** How the values of a column are stored. */
enum PhysicalType {
    BOOLEAN(0, 1),
    INT32(1, Integer.BYTES),
    INT64(2, Long.BYTES),
    FLOAT(4, Float.BYTES),
    DOUBLE(5, Double.BYTES),
    BYTE_ARRAY(6, 0),
    FIXED_LEN_BYTE_ARRAY(7, 0);

    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;

    /** Its number in files. */
    final int code;
    /** The bytes of a number in statistics, and also in pages unless it is a boolean. */
    final int bytes;

    PhysicalType(int code, int bytes) {
        this.code = code;
        this.bytes = bytes;
    }

    boolean isNumber() {
        return bytes > 0;
    }

    static PhysicalType of(ScalarType type) {
        return switch (type.kind()) {
            case BOOLEAN -> BOOLEAN;
            case BYTE, SHORT, INT, DATE -> INT32;
            case LONG, TIME, INSTANT, LOCAL_DATE_TIME -> INT64;
            case FLOAT -> FLOAT;
            case DOUBLE -> DOUBLE;
            case DECIMAL ->
                type.precision() <= INT_DIGITS ? INT32 : type.precision() <= LONG_DIGITS ? INT64 : BYTE_ARRAY;
            case STRING, FORMATTED, BYTES -> BYTE_ARRAY;
        };
    }

    boolean isFloating() {
        return this == FLOAT || this == DOUBLE;
    }
}
