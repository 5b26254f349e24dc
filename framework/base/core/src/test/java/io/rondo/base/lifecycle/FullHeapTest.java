package io.rondo.base.lifecycle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class FullHeapTest {
    /** What the JVM throws at each use of a class after its static initialiser has failed. */
    private static Throwable brokenBy(Class<?> error) {
        return new NoClassDefFoundError("Could not initialize class Zones")
                .initCause(new ExceptionInInitializerError("Exception " + error.getName() + " [in thread \"main\"]"));
    }

    @Test
    void aClassThatFoundNoRoomToInitialiseShowsAFullHeap() {
        assertTrue(FullHeap.hasCaused(brokenBy(OutOfMemoryError.class)));
        assertFalse(FullHeap.hasCaused(brokenBy(IllegalStateException.class)));
        assertFalse(FullHeap.hasCaused(new ExceptionInInitializerError()));
    }
}
