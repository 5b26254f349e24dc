package io.rondo.tests.released;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rondo.api.local.TestJob;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.command.monitoring.MonitoredParts;
import io.rondo.command.monitoring.MonitoringServer;
import io.rondo.dfs.client.FileStore;
import io.rondo.examples.WordCount;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.web.WebServer;
import io.rondo.web.pages.ClusterClients;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Requests each released route from real servers, and compares status, content type, form fields and JSON fields. New
 * routes are found by the links of pages, and by the refusals that name what is served.
 */
class ReleasedRoutesTest {
    private static final String TOKEN = "token";
    private static final String WEB = "web ";
    private static final String METRICS_PORT = "metrics-port ";
    private static final String WEBHDFS = WEB + "/webhdfs/v1/in/words?op=";

    private final Listing present = new Listing();
    private final Deque<String> routes = new ArrayDeque<>();

    private String web;
    private String metricsPort;
    private String job;
    private String attempt;

    private record Reply(int status, String type, String body) {}

    @Test
    void routesStay() throws IOException {
        ReleasedList released = ReleasedList.named("routes.txt", Promise.PROGRAMS);
        try (Closer closer = new Closer()) {
            serve(closer.add(MiniCluster.start(MiniClusterSettings.small())), closer);
            routes.addAll(released.read().headings());
            follow(WEBHDFS, "\\b([A-Z_]{4,})\\b", get(WEBHDFS + "x").body());
            follow(METRICS_PORT, "(/[a-z/]+)", get(METRICS_PORT + "/x").body());
            while (!routes.isEmpty()) {
                String route = routes.remove();
                if (!present.has(route)) {
                    describe(route, get(route));
                }
            }
        }
        released.check(present);
    }

    private void serve(MiniCluster cluster, Closer closer) throws IOException {
        try (FileStore.StoreOutput out = cluster.store().create("/in/words", false)) {
            byte[] words = "to be or not to be\n".getBytes(StandardCharsets.UTF_8);
            out.write(words, 0, words.length);
        }
        job = cluster.run(TestJob.of(WordCount.class, "rondo:/in", "rondo:/out"))
                .job();
        attempt =
                cluster.protocols().jobs().show(job).attempts().get(0).attempt().name();
        ClusterClients clients = new ClusterClients(
                cluster.store(), cluster.protocols().jobs(), cluster.protocols().namespace());
        web = "http://"
                + closer.add(WebServer.start(new Address("127.0.0.1", 0), "localhost", TOKEN, clients, () -> true))
                        .address();
        MonitoredParts parts = closer.add(new MonitoredParts(Duration.ofSeconds(30)));
        metricsPort = closer.add(new MonitoringServer("127.0.0.1", List.of(0), Optional.empty(), parts))
                .url();
    }

    private void describe(String route, Reply reply) throws IOException {
        present.add(route, reply.status() + " " + reply.type());
        if (reply.type().equals("application/json")) {
            JsonFields.add(present, route, new ObjectMapper().readTree(reply.body()));
        } else if (reply.type().equals("text/html")) {
            String page = reply.body().replace(job, "JOB").replaceAll("/attempts/[\\w.-]+", "/attempts/ATTEMPT");
            follow(WEB, "href=\"(/(?!files/)[^\"?#]*)", page);
            Pattern.compile("<(?:input|select) [^>]*name=\"([^\"]+)\"")
                    .matcher(page)
                    .results()
                    .forEach(field -> present.add(route, "?" + field.group(1)));
        }
    }

    private void follow(String prefix, String group, String text) {
        Pattern.compile(group).matcher(text).results().forEach(found -> routes.add(prefix + found.group(1)));
    }

    private Reply get(String route) throws IOException {
        String url = route.replace(WEB, web)
                .replace(METRICS_PORT, metricsPort)
                .replace("JOB", job)
                .replace("ATTEMPT", attempt);
        HttpURLConnection request = (HttpURLConnection) URI.create(url).toURL().openConnection();
        try {
            request.setRequestProperty("Authorization", "Bearer " + TOKEN);
            request.setRequestProperty("Accept", "*/*");
            int status = request.getResponseCode();
            try (InputStream body = status < 400 ? request.getInputStream() : request.getErrorStream()) {
                return new Reply(
                        status,
                        request.getContentType().replaceFirst(";.*", ""),
                        new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } finally {
            request.disconnect();
        }
    }
}
