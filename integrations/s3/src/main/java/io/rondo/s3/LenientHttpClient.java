package io.rondo.s3;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpMessage;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.HttpClientConnection;
import org.apache.hc.core5.http.io.HttpResponseInformationCallback;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Carries the SDK's reads to servers other than Amazon's, whose HTTP may be careless. The SDK's own adapter of Apache's
 * HttpClient refuses a repeated Content-Length, takes bytes beyond the length for the next answer, and accepts a head of any
 * size. HttpClient has a hook for each of these, which that adapter does not offer. Requests have no body and no proxy.
 */
final class LenientHttpClient implements SdkHttpClient {
    private static final Http1Config HEADS = Http1Config.custom()
            .setMaxLineLength(64 << 10)
            .setMaxHeaderCount(1_000)
            .build();

    private final CloseableHttpClient client;
    private final Future<?> eviction;

    LenientHttpClient(TlsSocketStrategy tls) {
        PoolingHttpClientConnectionManager pool = PoolingHttpClientConnectionManagerBuilder.create()
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(HEADS)
                        .responseParserFactory(new DefaultHttpResponseParserFactory(HEADS))
                        .incomingContentLengthStrategy(LenientHttpClient::length)
                        .build())
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(Timeout.of(SharedHttpClient.CONNECT_TIMEOUT))
                        .setSocketTimeout(Timeout.of(SharedHttpClient.READ_TIMEOUT))
                        .build())
                .setTlsSocketStrategy(tls)
                .setMaxConnTotal(SharedHttpClient.MAX_CONNECTIONS)
                .setMaxConnPerRoute(SharedHttpClient.MAX_CONNECTIONS)
                .build();
        long idle = SharedHttpClient.LONGEST_IDLE.toMillis();
        eviction = Clients.TIMER.scheduleWithFixedDelay(pool::closeExpired, idle, idle, TimeUnit.MILLISECONDS);
        client = HttpClients.custom()
                .setConnectionManager(pool)
                .setRoutePlanner(new DefaultRoutePlanner(null))
                .setRequestExecutor(new SurplusCheck())
                .setKeepAliveStrategy((answer, context) -> TimeValue.of(SharedHttpClient.LONGEST_IDLE))
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setProtocolUpgradeEnabled(false)
                        .setAuthenticationEnabled(false)
                        .build())
                .disableAutomaticRetries()
                .disableConnectionState()
                .disableContentCompression()
                .disableCookieManagement()
                .disableRedirectHandling()
                .build();
    }

    /** RFC 9110, section 8.6, lets a client merge lengths that are equal. */
    private static long length(HttpMessage answer) throws HttpException {
        Header[] lengths = answer.getHeaders(HttpHeaders.CONTENT_LENGTH);
        if (answer.containsHeader(HttpHeaders.TRANSFER_ENCODING)) {
            answer.removeHeaders(HttpHeaders.CONTENT_LENGTH);
        } else if (Arrays.stream(lengths).map(Header::getValue).distinct().count() == 1) {
            answer.removeHeaders(HttpHeaders.CONTENT_LENGTH);
            answer.addHeader(lengths[0]);
        }
        return DefaultContentLengthStrategy.INSTANCE.determineLength(answer);
    }

    private static final class SpoiledConnection extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /** Sends nothing on a connection that has bytes left from its last answer. HttpClient then closes the connection. */
    private static final class SurplusCheck extends HttpRequestExecutor {
        @Override
        public ClassicHttpResponse execute(
                ClassicHttpRequest request,
                HttpClientConnection connection,
                HttpResponseInformationCallback informed,
                HttpContext context)
                throws IOException, HttpException {
            if (connection.getEndpointDetails().getResponseCount() > 0
                    && connection.isDataAvailable(Timeout.ONE_MILLISECOND)) {
                throw new SpoiledConnection();
            }
            return super.execute(request, connection, informed, context);
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest prepared) {
        SdkHttpRequest signed = prepared.httpRequest();
        HttpUriRequestBase request = new HttpUriRequestBase(signed.method().name(), signed.getUri());
        signed.forEachHeader((name, values) -> values.forEach(value -> request.addHeader(name, value)));
        request.removeHeaders(HttpHeaders.CONTENT_LENGTH);
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return send(request);
            }

            @Override
            public void abort() {
                request.abort();
            }
        };
    }

    private HttpExecuteResponse send(HttpUriRequestBase request) throws IOException {
        ClassicHttpResponse answer;
        try {
            answer = client.executeOpen(null, request, null);
        } catch (SpoiledConnection e) {
            return send(request); // at the latest, a new connection ends this
        } catch (ClientProtocolException e) {
            // Its message quotes the answer, which may come from a service that the user must not read.
            throw new IOException("an answer that is not HTTP");
        }
        SdkHttpResponse.Builder head =
                SdkHttpResponse.builder().statusCode(answer.getCode()).statusText(answer.getReasonPhrase());
        for (Header header : answer.getHeaders()) {
            head.appendHeader(header.getName().strip(), header.getValue());
        }
        HttpExecuteResponse.Builder response = HttpExecuteResponse.builder().response(head.build());
        if (answer.getEntity() != null) {
            response.responseBody(AbortableInputStream.create(answer.getEntity().getContent(), request::abort));
        }
        return response.build();
    }

    @Override
    public void close() {
        eviction.cancel(false);
        client.close(CloseMode.IMMEDIATE);
    }
}
