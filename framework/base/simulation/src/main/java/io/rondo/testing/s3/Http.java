package io.rondo.testing.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The framing of HTTP/1.1. The JDK's client and server neither keep a Host header nor cut a reply on demand. */
final class Http {
    private Http() {}

    static SortedMap<String, String> copy(Map<String, String> headers) {
        SortedMap<String, String> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        copy.putAll(headers);
        return copy;
    }

    static byte[] head(String firstLine, Map<String, String> headers) {
        StringBuilder head = new StringBuilder(firstLine).append("\r\n");
        headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        return head.append("\r\n").toString().getBytes(ISO_8859_1);
    }

    static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    static SortedMap<String, String> readHeaders(InputStream in) throws IOException {
        SortedMap<String, String> headers = copy(Map.of());
        for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
            String[] nameAndValue = line.split(":", 2);
            headers.merge(nameAndValue[0], nameAndValue[1].strip(), (first, second) -> first + "," + second);
        }
        return headers;
    }

    /** Reads a body, and leaves the headers as they must be for sending it in one piece. */
    static byte[] readBody(InputStream in, Map<String, String> headers) throws IOException {
        if (headers.remove("Transfer-Encoding") == null) {
            return readExactly(in, Integer.parseInt(headers.getOrDefault("Content-Length", "0")));
        }
        byte[] body = readChunks(in);
        headers.put("Content-Length", Integer.toString(body.length));
        return body;
    }

    /** Also reads {@code aws-chunked}, whose signatures are extensions of the chunks. */
    static byte[] readChunks(InputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            int length = Integer.parseInt(readLine(in).split(";", 2)[0], 16);
            if (length == 0) {
                readHeaders(in);
                return body.toByteArray();
            }
            body.writeBytes(readExactly(in, length));
            readLine(in);
        }
    }

    private static byte[] readExactly(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return bytes;
    }
}
