package io.rondo.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.engine.data.storage.BucketOptions;
import io.rondo.engine.data.storage.BucketOptions.Addressing;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** To which proxy, host and region a request goes. One server on loopback plays them all, and no name is looked up. */
@Timeout(60)
class RoutesTest {
    private static final String HOST = "127.0.0.1";
    private static final String FOUND = "200 OK\r\nETag: \"e\"";

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName(HOST));
    private final int port = listener.getLocalPort();
    private final Properties former = (Properties) System.getProperties().clone();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    RoutesTest() throws IOException {
        System.setProperty("aws.disableEc2Metadata", "true");
    }

    @AfterEach
    void stop() throws IOException {
        System.setProperties(former);
        listener.close();
    }

    /** @param answers gives the status and the headers for a request's head */
    private void serve(UnaryOperator<String> answers) {
        new DaemonThreads("server")
                .newThread(() -> {
                    while (!listener.isClosed()) {
                        try (Socket client = listener.accept()) {
                            String head = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                                    .lines()
                                    .takeWhile(line -> !line.isEmpty())
                                    .collect(Collectors.joining("\n"));
                            requests.add(head);
                            client.getOutputStream()
                                    .write(("HTTP/1.1 " + answers.apply(head)
                                                    + "\r\nConnection: close\r\nContent-Length: 0\r\n\r\n")
                                            .getBytes(UTF_8));
                        } catch (IOException ended) {
                            // The test is over.
                        }
                    }
                })
                .start();
    }

    private static Access access(String endpoint, Addressing addressing) {
        return new Access(
                Optional.ofNullable(endpoint).map(URI::create),
                Optional.of("eu-west-1"),
                () -> AwsBasicCredentials.create("made", "up"),
                BucketOptions.NONE.addressed(addressing));
    }

    private void head(S3ClientBuilder builder, String... buckets) {
        var toLoopback = new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String host) {
                return new InetAddress[] {listener.getInetAddress()};
            }

            @Override
            public String resolveCanonicalHostname(String host) {
                return host;
            }
        };
        try (SdkHttpClient http = Apache5HttpClient.builder()
                        .dnsResolver(toLoopback)
                        .proxyConfiguration(ProxyConfiguration.builder()
                                .useEnvironmentVariableValues(false)
                                .useSystemPropertyValues(false)
                                .build())
                        .build();
                S3Client client = builder.httpClient(http).build()) {
            for (String bucket : buckets) {
                client.headObject(request -> request.bucket(bucket).key("a"));
            }
        }
    }

    @Test
    void aServerThatWantsTheBucketInItsHostNameGetsItThere() {
        serve(head -> head.startsWith("HEAD /a ") && head.contains("Host: sales.localhost:") ? FOUND : "403 Forbidden");
        Access virtual = access("http://localhost:" + port, Addressing.VIRTUAL);
        head(Clients.builder(virtual, false), "sales");
        assertThrows(S3Exception.class, () -> head(Clients.builder(virtual.with(BucketOptions.NONE), false), "sales"));
    }

    /** Makes no client. */
    @ParameterizedTest
    @CsvSource({
        ", AUTO, false",
        ", PATH, true",
        "http://minio:9000, AUTO, true",
        "https://s3-fips.us-east-1.amazonaws.com, AUTO, false",
        "https://oss-cn-hangzhou.aliyuncs.com, AUTO, false",
        "https://cos.ap-guangzhou.myqcloud.com, AUTO, false",
        "https://cos.ap-guangzhou.myqcloud.com, PATH, true"
    })
    void theDefaultStyleFollowsTheHost(String endpoint, Addressing addressing, boolean inPath) {
        assertEquals(inPath, access(endpoint, addressing).namesBucketInPath());
    }

    @Test
    void onAmazonEachBucketIsFollowedToItsRegionOnce() {
        serve(head -> {
            String region = head.startsWith("HEAD /far/") ? "ap-south-1" : "eu-west-1";
            return head.contains("/" + region + "/s3/") ? FOUND : "301 Moved\r\nx-amz-bucket-region: " + region;
        });
        S3ClientBuilder asForAmazon = Clients.builder(access(null, Addressing.PATH), false);
        head(asForAmazon.endpointOverride(URI.create("http://" + HOST + ":" + port)), "near", "far", "near", "far");
        assertEquals(5, requests.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void readsAndWritesTakeTheProxyOfTheirScheme(String scheme) {
        String login = "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString("ann:hush".getBytes(UTF_8));
        serve(head -> head.contains(login) ? "403 Forbidden" : "407 Who\r\nProxy-Authenticate: Basic realm=\"r\"");
        System.setProperty(scheme + ".proxyHost", HOST);
        System.setProperty(scheme + ".proxyPort", "" + port);
        Access access = access(scheme + "://" + HOST + ":" + port, Addressing.AUTO);
        S3Storage storage = new S3Storage(bucket -> access);
        assertTrue(assertThrows(RondoException.class, () -> storage.get("s3://b/a"))
                .getMessage()
                .contains("the proxy wants"));

        System.setProperty(scheme + ".proxyUser", "ann");
        System.setProperty(scheme + ".proxyPassword", "hush");
        assertEquals(
                "access-denied",
                assertThrows(RondoException.class, () -> storage.get("s3://b/a"))
                        .code());
        assertEquals(
                "access-denied",
                assertThrows(RondoException.class, () -> storage.put("s3://b/a", new byte[0]))
                        .code());
        String asToAProxy = scheme.equals("https") ? "CONNECT " + HOST + ":" + port + " .*" : "(GET|PUT) http://.*";
        requests.forEach(head -> assertTrue(head.matches("(?s)" + asToAProxy), head));
    }

    private static String proxy(Map<String, String> settings, String scheme, String host) {
        return new Proxies(settings::get, settings::get)
                .to(scheme, host, -1)
                .map(Object::toString)
                .orElse("");
    }

    @Test
    void variablesCountForTheirOwnScheme() {
        assertEquals(
                "http://secure:3128", proxy(Map.of("HTTPS_PROXY", "secure:3128", "HTTP_PROXY", "plain"), "https", "a"));
        assertEquals(
                "http://plain:80", proxy(Map.of("HTTPS_PROXY", "secure", "http_proxy", "http://plain/"), "http", "a"));
        assertEquals("", proxy(Map.of("HTTP_PROXY", "plain"), "https", "a"));
        assertEquals("", proxy(Map.of("HTTPS_PROXY", "secure"), "http", "a"));
        assertEquals("http://java:8", proxy(Map.of("http.proxyHost", "java", "http.proxyPort", "8"), "https", "a"));
        Proxies.Proxy withLogin = new Proxies(name -> null, Map.of("HTTPS_PROXY", "http://ann:h%40sh@p:1")::get)
                .to("https", "a", -1)
                .orElseThrow();
        assertEquals(new Proxies.Proxy(URI.create("http://p:1"), "ann", "h@sh"), withLogin);
        String message = assertThrows(
                        RondoException.class, () -> proxy(Map.of("HTTPS_PROXY", "socks5://ann:hush@p"), "https", "a"))
                .getMessage();
        assertTrue(message.contains("HTTPS_PROXY") && !message.contains("hush"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "'*', a.example, true",
        "'other, example', b.a.example, true",
        ".example, a.example, true",
        "*.Example, a.example, true",
        "a.example:443, a.example, true",
        "::1, [::1], true",
        "a.example:9000, a.example, false",
        "ample, a.example, false",
        "',', a.example, false"
    })
    void noProxyNamesHostsAndTheirDomains(String list, String host, boolean exempt) {
        assertEquals(
                exempt,
                proxy(Map.of("HTTPS_PROXY", "p", "NO_PROXY", list), "https", host)
                        .isEmpty());
    }
}
