package io.rondo.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** A request of HTTP/1.1 without a body. */
record RequestHead(String lines) {
    /** @param target a path and a query, already escaped */
    static RequestHead of(String method, String target) {
        return new RequestHead(method + " " + target + " HTTP/1.1\r\n");
    }

    /** A null value adds nothing. No value can begin another header. */
    RequestHead with(String name, String value) {
        return value == null
                ? this
                : new RequestHead(lines + name + ": " + value.replace('\r', ' ').replace('\n', ' ') + "\r\n");
    }

    boolean asksForHeadersOnly() {
        return lines.startsWith("HEAD ");
    }

    byte[] bytes() {
        return (lines + "\r\n").getBytes(ISO_8859_1);
    }

    /** Its headers may hold a token. */
    @Override
    public String toString() {
        return lines.substring(0, lines.indexOf('\r'));
    }
}
