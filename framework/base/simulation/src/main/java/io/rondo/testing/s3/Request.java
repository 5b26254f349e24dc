package io.rondo.testing.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URLDecoder;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A request to an object store, with the bucket in its path. */
public final class Request {
    private static final int TIMEOUT_MILLIS = 120_000;

    private final String method;
    private final String target;
    private final SortedMap<String, String> headers;
    private final byte[] body;

    Request(String method, String target, Map<String, String> headers, byte[] body) {
        this.method = method;
        this.target = target;
        this.headers = Http.copy(headers);
        this.body = body;
    }

    static Request read(InputStream in, OutputStream out) throws IOException {
        String[] words = Http.readLine(in).split(" ", 3);
        Map<String, String> headers = Http.readHeaders(in);
        if (headers.remove("Expect") != null) {
            out.write(Http.head("HTTP/1.1 100 Continue", Map.of()));
        }
        return new Request(words[0], words[1], headers, Http.readBody(in, headers));
    }

    Reply sendTo(int port) throws IOException {
        try (Socket socket = new Socket(ObjectServer.HOST, port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write(Http.head(method + " " + target + " HTTP/1.1", headers));
            try {
                socket.getOutputStream().write(body);
            } catch (IOException refusedEarly) {
                // A server may answer and hang up before it has the whole body. If it did not answer, reading fails.
            }
            return Reply.read(new BufferedInputStream(socket.getInputStream()), method.equals("HEAD"));
        }
    }

    /** Headers are signed, so the request is signed anew, and its body without the chunks' signatures. */
    Request without(String names) throws IOException {
        SortedMap<String, String> kept = Http.copy(headers);
        kept.keySet().removeIf(name -> name.matches("(?i)authorization|x-amz-decoded-content-length|" + names));
        kept.remove("Content-Encoding", "aws-chunked");
        return Signer.sign(method, target, kept, content());
    }

    public String method() {
        return method;
    }

    public String bucket() {
        return path().split("/", 3)[1];
    }

    /** Empty in a request to a bucket. */
    public String key() {
        String[] parts = path().split("/", 3);
        return parts.length < 3 ? "" : parts[2];
    }

    String path() {
        return URLDecoder.decode(target.split("\\?", 2)[0].replace("+", "%2B"), UTF_8);
    }

    /** The decoded parameters. One without a value has the empty text. */
    public SortedMap<String, String> query() {
        SortedMap<String, String> query = new TreeMap<>();
        if (target.contains("?")) {
            for (String parameter : target.split("\\?", 2)[1].split("&", -1)) {
                String[] parts = parameter.split("=", 2);
                query.put(parts[0], parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
            }
        }
        return query;
    }

    /** Null if there is no such header. */
    public String header(String name) {
        return headers.get(name);
    }

    /** The body, without the framing that an SDK adds to sign it. */
    public byte[] content() throws IOException {
        return headers.containsKey("x-amz-decoded-content-length")
                ? Http.readChunks(new ByteArrayInputStream(body))
                : body;
    }

    /** The name in S3's reference, such as {@code PutObject} or {@code CompleteMultipartUpload}. */
    public String operation() {
        Map<String, String> query = query();
        boolean toBucket = key().isEmpty();
        boolean ofUpload = query.containsKey("uploadId");
        return switch (method) {
            case "HEAD" -> toBucket ? "HeadBucket" : "HeadObject";
            case "PUT" -> toBucket ? "CreateBucket" : ofUpload ? "UploadPart" : "PutObject";
            case "DELETE" -> toBucket ? "DeleteBucket" : ofUpload ? "AbortMultipartUpload" : "DeleteObject";
            case "POST" -> toBucket ? "DeleteObjects" : ofUpload ? "CompleteMultipartUpload" : "CreateMultipartUpload";
            case "GET" -> {
                if (toBucket) {
                    yield query.containsKey("uploads") ? "ListMultipartUploads" : "ListObjectsV2";
                }
                yield ofUpload ? "ListParts" : "GetObject";
            }
            default -> method;
        };
    }

    @Override
    public String toString() {
        return operation() + " " + target;
    }
}
