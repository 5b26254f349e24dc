package io.rondo.base.net;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** The reply to a request. */
public record HttpReply(int status, Map<String, String> headers, long length, Content content) {
    /** Writes the body, which must have the announced length. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    public static HttpReply text(int status, String type, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return of(status, type, bytes.length, out -> out.write(bytes));
    }

    public static HttpReply of(int status, String type, long length, Content content) {
        return new HttpReply(status, Map.of("Content-Type", type), length, content);
    }

    public HttpReply with(String header, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new HttpReply(status, more, length, content);
    }
}
