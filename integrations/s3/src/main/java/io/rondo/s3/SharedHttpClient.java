package io.rondo.s3;

import io.rondo.base.lifecycle.BetweenJobs;
import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SystemPropertyTlsKeyManagersProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.utils.Lazy;

/** The connections of the SDK's clients. They are set up while the caller prepares its first request. */
final class SharedHttpClient implements SdkHttpClient {
    private static final int MAX_CONNECTIONS = 512;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** Servers close idle connections, and firewalls forget them without a word. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(4);

    private static final Map<Route, Lazy<SdkHttpClient>> BY_ROUTE = new ConcurrentHashMap<>();

    static {
        BetweenJobs.add(SharedHttpClient::disconnect);
    }

    private record Route(boolean tls, Optional<Proxies.Proxy> proxy) {}

    private SharedHttpClient() {}

    static SdkHttpClient to(Access access) {
        Lazy<SdkHttpClient> likely = client(likelyRoute(access));
        if (!likely.hasValue()) {
            new DaemonThreads("bucket-start").newThread(() -> makeEarly(likely)).start();
        }
        return new SharedHttpClient();
    }

    /** Loads the classes. It keeps no client, since a program may yet set the properties for certificates. */
    static void warmUp(Access access) {
        newClient(likelyRoute(access)).close();
    }

    private static Lazy<SdkHttpClient> client(Route route) {
        return BY_ROUTE.computeIfAbsent(route, any -> new Lazy<>(() -> newClient(route)));
    }

    private static Route likelyRoute(Access access) {
        boolean tls = access.endpoint().map(URI::getScheme).orElse("https").equalsIgnoreCase("https");
        return new Route(tls, Optional.empty());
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
                .maxConnections(MAX_CONNECTIONS)
                .connectionMaxIdleTime(LONGEST_IDLE)
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT);
        if (!route.tls) { // only a proxy may need it
            builder.tlsSocketStrategy(tlsOnFirstUse());
        }
        return builder.build();
    }

    /** Setting TLS up takes a tenth of a second. */
    private static TlsSocketStrategy tlsOnFirstUse() {
        Lazy<TlsSocketStrategy> tls = new Lazy<>(SharedHttpClient::newTls);
        return (socket, host, port, attachment, context) ->
                tls.getValue().upgrade(socket, host, port, attachment, context);
    }

    /** Reads the properties for certificates as the SDK does. The JDK's default context would keep those of an earlier job. */
    private static TlsSocketStrategy newTls() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(SystemPropertyTlsKeyManagersProvider.create().keyManagers(), null, null);
            return new DefaultClientTlsStrategy(context);
        } catch (GeneralSecurityException e) {
            throw SdkClientException.create("TLS cannot be set up", e);
        }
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
        Optional<Proxies.Proxy> proxy = Proxies.OF_THIS_PROCESS.to(http.protocol(), http.host(), http.port());
        Route route = new Route(http.protocol().equals("https"), proxy);
        ExecutableHttpRequest prepared = client(route).getValue().prepareRequest(request);
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                try {
                    return prepared.call();
                } catch (ClientProtocolException e) {
                    // Its message quotes the answer, which may come from a service that the user must not read.
                    throw new IOException("an answer that is not HTTP");
                }
            }

            @Override
            public void abort() {
                prepared.abort();
            }
        };
    }

    @Override
    public String clientName() {
        return "Apache5";
    }

    /** Closes all connections. The next request reads the properties for certificates again. */
    static void disconnect() {
        BY_ROUTE.values().stream().filter(Lazy::hasValue).forEach(Lazy::close);
        BY_ROUTE.clear();
    }

    /** It outlasts each of the SDK's clients. */
    @Override
    public void close() {}
}
