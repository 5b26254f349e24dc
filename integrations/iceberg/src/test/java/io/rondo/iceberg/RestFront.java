package io.rondo.iceberg;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.iceberg.PartitionSpecParser;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.rest.CatalogHandlers;
import org.apache.iceberg.rest.RESTCatalogProperties.SnapshotMode;
import org.apache.iceberg.rest.requests.UpdateTableRequestParser;
import org.apache.iceberg.rest.responses.ErrorResponse;
import org.apache.iceberg.rest.responses.ErrorResponseParser;
import org.apache.iceberg.rest.responses.LoadTableResponseParser;
import org.apache.iceberg.util.JsonUtil;

/** Iceberg's own handlers of the REST protocol on loopback, for the table {@code db.t}. Its commits can be disturbed. */
final class RestFront implements AutoCloseable {
    private static final Namespace DB = Namespace.of("db");
    private static final TableIdentifier TABLE = TableIdentifier.of(DB, "t");

    /** If it is not 0, the status with which the next commit is answered although it has succeeded. */
    final AtomicInteger falseStatus = new AtomicInteger();

    /** Whether the next commit is answered with 200, and not executed. */
    final AtomicBoolean dropsCommit = new AtomicBoolean();

    /** The only token that is accepted, if there is one. */
    volatile String token;

    private final List<String> commits = new CopyOnWriteArrayList<>();
    private final InMemoryCatalog tables = new InMemoryCatalog();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);

    RestFront(String warehouse) throws IOException {
        tables.initialize("rest", Map.of("warehouse", warehouse));
        server.createContext("/v1/", this::serve);
        server.start();
    }

    String uri() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Executes all commits again that a predicate on their JSON chooses, as if copies of them had been late. */
    void replay(Predicate<String> chosen) {
        for (String commit : commits.stream().filter(chosen).toList()) {
            try {
                CatalogHandlers.updateTable(tables, TABLE, UpdateTableRequestParser.fromJson(commit));
            } catch (CommitFailedException refused) {
                // Nobody waits for the answer.
            }
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        String request =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        if (token != null
                && !("Bearer " + token).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            reply(exchange, 401, error(401, "NotAuthorizedException"));
            return;
        }
        try {
            String answer = answer(request, body);
            int status = request.equals("POST /v1/namespaces/db/tables/t") ? falseStatus.getAndSet(0) : 0;
            reply(exchange, status == 0 ? 200 : status, status == 0 ? answer : error(status, "CommitFailedException"));
        } catch (NoSuchTableException | NoSuchNamespaceException | CommitFailedException e) {
            int status = e instanceof CommitFailedException ? 409 : 404;
            reply(exchange, status, error(status, e.getClass().getSimpleName()));
        }
    }

    private String answer(String request, String body) {
        switch (request) {
            case "GET /v1/config" -> {
                return "{\"defaults\":{},\"overrides\":{}}";
            }
            case "POST /v1/namespaces" -> tables.createNamespace(DB);
            case "GET /v1/namespaces/db" -> tables.loadNamespaceMetadata(DB);
            case "POST /v1/namespaces/db/tables" -> {
                JsonNode json = JsonUtil.parse(body, node -> node);
                Schema schema = SchemaParser.fromJson(json.get("schema"));
                tables.createTable(TABLE, schema, PartitionSpecParser.fromJson(schema, json.get("partition-spec")));
            }
            case "POST /v1/namespaces/db/tables/t" -> {
                commits.add(body);
                if (!dropsCommit.getAndSet(false)) {
                    CatalogHandlers.updateTable(tables, TABLE, UpdateTableRequestParser.fromJson(body));
                }
            }
            case "DELETE /v1/namespaces/db/tables/t" -> {
                tables.dropTable(TABLE, false);
                return "{}";
            }
            default -> {}
        }
        return request.contains("/tables")
                ? LoadTableResponseParser.toJson(CatalogHandlers.loadTable(tables, TABLE, SnapshotMode.ALL))
                : "{\"namespace\":[\"db\"],\"properties\":{}}";
    }

    private static String error(int status, String type) {
        return ErrorResponseParser.toJson(ErrorResponse.builder()
                .responseCode(status)
                .withType(type)
                .withMessage(type)
                .build());
    }

    private static void reply(HttpExchange exchange, int status, String json) throws IOException {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
