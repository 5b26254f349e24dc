package io.rondo.testing.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An object store's answer. */
public final class Reply {
    private static final Pattern ENTITY = Pattern.compile("&(#x\\p{XDigit}+|#\\d+|\\w+);");
    private static final Map<String, String> ENTITIES =
            Map.of("amp", "&", "lt", "<", "gt", ">", "quot", "\"", "apos", "'");

    private final int status;
    private final Map<String, String> headers;
    private final byte[] body;

    private Reply(int status, Map<String, String> headers, byte[] body) {
        this.status = status;
        this.headers = Http.copy(headers);
        this.body = body;
    }

    /** An error as S3 words it, such as 503 and {@code SlowDown}. S3 also sends errors with the status 200. */
    public static Reply error(int status, String code) {
        return xml(status, "<Error><Code>" + code + "</Code><Message>Made up by the test</Message></Error>");
    }

    public static Reply xml(int status, String element) {
        byte[] body = ("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" + element).getBytes(UTF_8);
        return new Reply(status, Map.of("Content-Type", "application/xml", "Content-Length", "" + body.length), body);
    }

    /** A 200 that says nothing, as from a server that fails after it has sent its status. */
    public static Reply empty() {
        return new Reply(200, Map.of("Content-Length", "0"), new byte[0]);
    }

    /** The same with a header added or replaced. */
    public Reply with(String name, String value) {
        Map<String, String> changed = Http.copy(headers);
        changed.put(name, value);
        return new Reply(status, changed, body);
    }

    static Reply read(InputStream in, boolean toHead) throws IOException {
        int status = Integer.parseInt(Http.readLine(in).split(" ", 3)[1]);
        Map<String, String> headers = Http.readHeaders(in);
        headers.remove("Connection");
        return new Reply(status, headers, toHead ? new byte[0] : Http.readBody(in, headers));
    }

    void write(OutputStream out, int bytesOfBody) throws IOException {
        out.write(Http.head("HTTP/1.1 " + status + " Status", headers));
        out.write(body, 0, bytesOfBody);
    }

    public int status() {
        return status;
    }

    /** Null if there is no such header. */
    public String header(String name) {
        return headers.get(name);
    }

    public byte[] body() {
        return body;
    }

    public String text() {
        return new String(body, UTF_8);
    }

    /** The texts of the body's XML elements of this name. */
    public List<String> elements(String name) {
        return Pattern.compile("<" + name + ">([^<]*)</")
                .matcher(text())
                .results()
                .map(element -> ENTITY.matcher(element.group(1))
                        .replaceAll(entity -> Matcher.quoteReplacement(character(entity.group(1)))))
                .toList();
    }

    private static String character(String entity) {
        if (entity.startsWith("#x")) {
            return Character.toString(Integer.parseInt(entity.substring(2), 16));
        }
        return entity.startsWith("#")
                ? Character.toString(Integer.parseInt(entity.substring(1)))
                : ENTITIES.get(entity);
    }

    @Override
    public String toString() {
        return status + " " + text();
    }
}
