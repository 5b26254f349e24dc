package io.rondo.s3;

import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The status and the headers of an answer, and where its body ends, by RFC 9112. */
final class ResponseHead {
    /** In place of a body's length. */
    static final long CHUNKED = -1;

    static final long UNTIL_CLOSED = -2;

    static final int LONGEST_LINE = 64 << 10;
    static final int MOST_HEADERS = 1000;

    /** Each value of these counts. Another header that is repeated has its first. */
    private static final Set<String> FRAMING = Set.of("content-length", "transfer-encoding", "connection");

    private static final int MOST_SKIPPED = 100;
    private static final int STATUS_START = "HTTP/1.1 ".length();
    private static final int STATUS_END = "HTTP/1.1 200".length();

    interface Lines {
        /** Without its end. Throws if there is none. */
        String next() throws IOException;
    }

    final int status;
    private final boolean oldVersion;

    /** By names in lower case. */
    private final Map<String, String> headers = new HashMap<>();

    private final long contentLength;

    /** Skips provisional answers, and empty lines that follow the previous body. */
    static ResponseHead read(Lines lines) throws IOException {
        for (int skipped = 0; skipped < MOST_SKIPPED; skipped++) {
            String first = lines.next();
            ResponseHead head = first.isEmpty() ? null : new ResponseHead(first, lines);
            if (head != null && head.status >= 200) {
                return head;
            }
        }
        throw notHttp();
    }

    private ResponseHead(String first, Lines lines) throws IOException {
        oldVersion = first.startsWith("HTTP/1.0 ");
        if (!(oldVersion || first.startsWith("HTTP/1.1 ")) || !(first + " ").startsWith(" ", STATUS_END)) {
            throw notHttp();
        }
        status = (int) number(first.substring(STATUS_START, STATUS_END));
        readHeaders(lines);
        String length = headers.get("content-length");
        contentLength = length == null ? UNTIL_CLOSED : number(length);
    }

    private void readHeaders(Lines lines) throws IOException {
        String field = lines.next();
        for (int count = 0; !field.isEmpty(); count++) {
            if (count == MOST_HEADERS || field.length() > LONGEST_LINE) {
                throw notHttp();
            }
            String line = lines.next();
            if (!line.isEmpty() && line.charAt(0) <= ' ') { // a folded value goes on
                field += line;
            } else {
                add(field);
                field = line;
            }
        }
    }

    private void add(String field) throws IOException {
        int colon = field.indexOf(':');
        if (colon < 0) {
            throw notHttp();
        }
        String name = field.substring(0, colon).trim().toLowerCase(Locale.ROOT);
        String value = field.substring(colon + 1).trim();
        String first = headers.putIfAbsent(name, value);
        if (first != null && !first.equals(value) && FRAMING.contains(name)) {
            headers.put(name, first + ", " + value);
        }
    }

    /** Null if it is missing. */
    String header(String name) {
        return headers.get(name.toLowerCase(Locale.ROOT));
    }

    /** A number of bytes, {@link #CHUNKED} or {@link #UNTIL_CLOSED}. */
    long bodyLength(RequestHead request) throws IOException {
        String coding = headers.get("transfer-encoding");
        if (request.asksForHeadersOnly() || status == 204 || status == 304) {
            return 0;
        } else if (coding == null) {
            return contentLength;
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
