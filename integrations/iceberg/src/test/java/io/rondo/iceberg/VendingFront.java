package io.rondo.iceberg;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.rondo.testing.s3.ObjectServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Adds to a REST catalog what hosted ones do: it demands a token, and hands out a key, an endpoint and a class for file
 * access with each table.
 */
final class VendingFront implements AutoCloseable {
    static final String TOKEN = "sesame";

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    private final String catalog;

    /** The members that are added to a table's JSON. */
    volatile Supplier<String> additions;

    volatile BiPredicate<HttpExchange, byte[]> admits = (exchange, body) ->
            ("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));

    VendingFront(String catalog, ObjectServer objects) throws IOException {
        this.catalog = catalog;
        this.additions = () -> """
                "config": {"io-impl": "org.apache.iceberg.aws.s3.S3FileIO", "s3.endpoint": "%s", "client.region": "%s"},
                "storage-credentials": [
                  {"prefix": "s3://warehouse", "config": {"s3.access-key-id": "%s", "s3.secret-access-key": "%s"}},
                  {"prefix": "s3://", "config": {"s3.access-key-id": "other", "s3.secret-access-key": "other"}}]
                """.formatted(
                        objects.endpoint(), ObjectServer.REGION, ObjectServer.ACCESS_KEY, ObjectServer.SECRET_KEY);
        server.createContext("/", this::serve);
        server.start();
    }

    String uri() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        String token = exchange.getRequestHeaders().getFirst("Authorization");
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (!admits.test(exchange, body)) {
            reply(
                    exchange,
                    401,
                    "{\"error\":{\"code\":401,\"type\":\"NotAuthorizedException\",\"message\":\"" + token + "\"}}");
            return;
        }
        var call = (HttpURLConnection)
                URI.create(catalog + exchange.getRequestURI()).toURL().openConnection(Proxy.NO_PROXY);
        if (body.length > 0) {
            call.setDoOutput(true);
            call.getOutputStream().write(body);
        }
        int status = call.getResponseCode();
        try (InputStream in = status == 200 ? call.getInputStream() : call.getErrorStream()) {
            String json = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            boolean isTable = json.contains("metadata-location");
            reply(
                    exchange,
                    status,
                    isTable ? json.substring(0, json.lastIndexOf('}')) + "," + additions.get() + "}" : json);
        }
    }

    private static void reply(HttpExchange exchange, int status, String json) throws IOException {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
