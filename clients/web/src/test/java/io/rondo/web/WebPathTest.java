package io.rondo.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class WebPathTest {
    @Test
    void aPlusSignIsASpaceInAQueryAndItselfInAPath() {
        assertEquals("IMG 1000+1", WebPath.decodeQuery("IMG+1000%2B1"));
        assertEquals(List.of("C++", "a b"), WebPath.names("/C++/a%20b"));
    }

    /** The JDK's server gives each byte as one character. */
    @Test
    void namesThatAreNotEncodedAreUtf8() {
        assertEquals(List.of("\u00e4"), WebPath.names("/\u00c3\u00a4"));
        assertEquals(List.of("\u00e4"), WebPath.names("/%C3%A4"));
        assertThrows(HttpError.class, () -> WebPath.names("/%C3"));
    }
}
