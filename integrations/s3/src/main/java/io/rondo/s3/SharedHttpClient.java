package io.rondo.s3;

import io.rondo.base.lifecycle.DaemonThreads;
import java.time.Duration;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.utils.Lazy;

/** The connections of all servers. Setting up TLS takes as long as making the SDK's client, so both go on at once. */
final class SharedHttpClient implements SdkHttpClient {
    private final Lazy<SdkHttpClient> client = new Lazy<>(() -> Apache5HttpClient.builder()
            .maxConnections(256)
            .connectionTimeout(Duration.ofSeconds(5))
            .socketTimeout(Duration.ofSeconds(30))
            .build());

    SharedHttpClient() {
        new DaemonThreads("bucket-start").newThread(this::makeEarly).start();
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
