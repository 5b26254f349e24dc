package io.rondo.s3;

import io.rondo.base.lifecycle.BetweenJobs;
import io.rondo.base.lifecycle.DaemonThreads;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.utils.Lazy;

/** The connections of the SDK's clients. They are set up while the caller prepares its first request. */
final class SharedHttpClient implements SdkHttpClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** Servers close idle connections, and firewalls forget them without a word. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(4);

    private static final SharedHttpClient INSTANCE = new SharedHttpClient();

    static {
        BetweenJobs.add(SharedHttpClient::disconnect);
    }

    private final Map<Route, Lazy<SdkHttpClient>> byRoute = new ConcurrentHashMap<>();

    private record Route(boolean tls, Optional<Proxies.Proxy> proxy) {}

    private SharedHttpClient() {}

    static SdkHttpClient to(Access access) {
        Lazy<SdkHttpClient> likely = INSTANCE.client(new Route(usesTls(access), Optional.empty()));
        if (!likely.hasValue()) {
            new DaemonThreads("bucket-start").newThread(() -> makeEarly(likely)).start();
        }
        return INSTANCE;
    }

    /** Loads the classes. It keeps no client, since a program may yet set the properties for certificates. */
    static void warmUp(Access access) {
        newClient(new Route(usesTls(access), Optional.empty())).close();
    }

    private Lazy<SdkHttpClient> client(Route route) {
        return byRoute.computeIfAbsent(route, any -> new Lazy<>(() -> newClient(route)));
    }

    private static boolean usesTls(Access access) {
        return access.endpoint().map(URI::getScheme).orElse("https").equalsIgnoreCase("https");
    }

    private static SdkHttpClient newClient(Route route) {
        ProxyConfiguration.Builder proxy =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false);
        route.proxy.ifPresent(chosen -> proxy.endpoint(chosen.address())
                .username(chosen.user())
                .password(chosen.password())
                .preemptiveBasicAuthenticationEnabled(chosen.password() != null));
        Apache5HttpClient.Builder builder = Apache5HttpClient.builder()
                .proxyConfiguration(proxy.build())
                .maxConnections(512)
                .connectionMaxIdleTime(LONGEST_IDLE)
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT);
        if (!route.tls) { // setting it up takes a tenth of a second, so that waits until a proxy needs it
            builder.tlsSocketStrategy((socket, host, port, attachment, context) ->
                    DefaultClientTlsStrategy.createSystemDefault().upgrade(socket, host, port, attachment, context));
        }
        return builder.build();
    }

    private static void makeEarly(Lazy<SdkHttpClient> client) {
        try {
            client.getValue();
        } catch (RuntimeException e) {
            // The first request tries again, and reports it.
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        SdkHttpRequest http = request.httpRequest();
        Route route = new Route(
                http.protocol().equals("https"), Proxies.OF_THIS_PROCESS.to(http.protocol(), http.host(), http.port()));
        return client(route).getValue().prepareRequest(request);
    }

    @Override
    public String clientName() {
        return "Apache5";
    }

    /** Closes all connections. The next request reads the properties for certificates again. */
    static void disconnect() {
        INSTANCE.byRoute.values().stream().filter(Lazy::hasValue).forEach(Lazy::close);
        INSTANCE.byRoute.clear();
    }

    /** It outlasts each of the SDK's clients. */
    @Override
    public void close() {}
}
