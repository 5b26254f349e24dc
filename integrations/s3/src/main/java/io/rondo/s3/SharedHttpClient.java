package io.rondo.s3;

import io.rondo.base.lifecycle.DaemonThreads;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.utils.Lazy;

/** The connections of the SDK's clients. They are set up while the caller prepares its first request. */
final class SharedHttpClient implements SdkHttpClient {
    private static final Map<Boolean, SharedHttpClient> BY_USE_OF_TLS = new ConcurrentHashMap<>();

    private final Lazy<SdkHttpClient> client;

    private SharedHttpClient(Access first) {
        client = new Lazy<>(() -> newClient(first));
        new DaemonThreads("bucket-start").newThread(this::makeEarly).start();
    }

    static SdkHttpClient to(Access access) {
        return BY_USE_OF_TLS.computeIfAbsent(usesTls(access), tls -> new SharedHttpClient(access));
    }

    /** Loads the classes. It keeps no client, since a program may yet set the properties for proxies and certificates. */
    static void warmUp(Access access) {
        newClient(access).close();
    }

    private static boolean usesTls(Access access) {
        return access.endpoint().map(URI::getScheme).orElse("https").equalsIgnoreCase("https");
    }

    private static SdkHttpClient newClient(Access access) {
        Apache5HttpClient.Builder builder = Apache5HttpClient.builder()
                .maxConnections(512)
                .connectionTimeout(Connections.CONNECT_TIMEOUT)
                .socketTimeout(Connections.READ_TIMEOUT);
        if (!usesTls(access)) { // setting it up takes a tenth of a second, so that waits until a proxy needs it
            builder.tlsSocketStrategy((socket, host, port, attachment, context) ->
                    DefaultClientTlsStrategy.createSystemDefault().upgrade(socket, host, port, attachment, context));
        }
        return builder.build();
    }

    private void makeEarly() {
        try {
            client.getValue();
        } catch (RuntimeException e) {
            // The first request tries again, and reports it.
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return client.getValue().prepareRequest(request);
    }

    @Override
    public String clientName() {
        return "Apache5";
    }

    /** It lasts as long as the process. */
    @Override
    public void close() {}
}
