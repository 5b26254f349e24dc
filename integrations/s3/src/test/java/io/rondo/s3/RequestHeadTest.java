package io.rondo.s3;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RequestHeadTest {
    @Test
    void aValueStaysInItsHeaderAndIsNotShown() {
        RequestHead head = RequestHead.of("GET", "/a?b").with("Range", null).with("If-Match", "x\r\n\r\nDELETE /Ċ");
        assertEquals("GET /a?b HTTP/1.1\r\nIf-Match: x    DELETE /?\r\n\r\n", new String(head.bytes(), US_ASCII));
        assertEquals("GET /a?b HTTP/1.1", head.toString());
    }
}
