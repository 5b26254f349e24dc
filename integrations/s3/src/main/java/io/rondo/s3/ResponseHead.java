package io.rondo.s3;

import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The status and the headers of an answer, and where its body ends, by RFC 9112. */
final class ResponseHead {
    /** In place of a body's length. */
    static final long CHUNKED = -1;

    static final long UNTIL_CLOSED = -2;

    static final int MOST_HEADERS = 1000;

    private static final int STATUS_START = "HTTP/1.1 ".length();
    private static final int STATUS_END = "HTTP/1.1 200".length();

    interface Lines {
        /** Without its end. Throws if there is none. */
        String next() throws IOException;
    }

    final int status;
    private final boolean oldVersion;

    /** By names in lower case. Different values of one name are joined by commas. */
    private final Map<String, String> headers = new HashMap<>();

    /** Skips provisional answers. */
    static ResponseHead read(Lines lines) throws IOException {
        ResponseHead head;
        do {
            head = new ResponseHead(lines);
        } while (head.status < 200);
        return head;
    }

    private ResponseHead(Lines lines) throws IOException {
        String first = lines.next();
        oldVersion = first.startsWith("HTTP/1.0 ");
        if (!(oldVersion || first.startsWith("HTTP/1.1 ")) || !(first + " ").startsWith(" ", STATUS_END)) {
            throw notHttp();
        }
        status = (int) number(first.substring(STATUS_START, STATUS_END));
        int count = 0;
        for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
            int colon = line.indexOf(':');
            if (++count > MOST_HEADERS) {
                throw notHttp();
            } else if (colon > 0) { // the rest of a folded value begins with a space, and so matches no name
                add(line.substring(0, colon), line.substring(colon + 1).trim());
            }
        }
    }

    private void add(String name, String value) {
        String key = name.toLowerCase(Locale.ROOT);
        String earlier = headers.put(key, value);
        if (earlier != null && !earlier.equals(value)) {
            headers.put(key, earlier + ", " + value);
        }
    }

    /** Null if it is missing. */
    String header(String name) {
        return headers.get(name.toLowerCase(Locale.ROOT));
    }

    /** A number of bytes, {@link #CHUNKED} or {@link #UNTIL_CLOSED}. */
    long bodyLength(RequestHead request) throws IOException {
        String coding = headers.get("transfer-encoding");
        String length = headers.get("content-length");
        if (request.asksForHeadersOnly() || status == 204 || status == 304) {
            return 0;
        } else if (coding == null) {
            return length == null ? UNTIL_CLOSED : number(length);
        } else if (coding.equalsIgnoreCase("chunked")) {
            return CHUNKED;
        }
        throw notHttp();
    }

    boolean keepsConnection() {
        String options = headers.getOrDefault("connection", "").toLowerCase(Locale.ROOT);
        return oldVersion ? options.contains("keep-alive") : !options.contains("close");
    }

    private static long number(String digits) throws IOException {
        try {
            return Long.parseLong("+" + digits); // a second sign is refused
        } catch (NumberFormatException e) {
            throw notHttp();
        }
    }

    /** Another protocol's text is not shown, since it may hold a secret. */
    static IOException notHttp() {
        return new IOException("an answer that is not HTTP");
    }
}
