package io.rondo.engine.data.batch;

/**
 * Marks an input format or a source that makes a new object for each row, of exactly the class that it declares, and
 * keeps none. Nobody can tell if such an object is made later, or twice.
 */
public interface FreshRows {
    /** Whether a row may be null instead. */
    default boolean allowsNullRows() {
        return false;
    }
}
