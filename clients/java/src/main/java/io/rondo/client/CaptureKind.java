package io.rondo.client;

/** How a captured value is encoded. The ordinal stands before each value, so constants are only appended. */
enum CaptureKind {
    NULL,
    CODEC,
    LAMBDA,
    RECORD,
    ARRAY,
    COLLECTION,
    MAP,
    OPTIONAL,
    CLASS,
    PATH,
    PATTERN,
    STORED
}
