package io.rondo.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicHeader;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.protocols.query.unmarshall.XmlDomParser;
import software.amazon.awssdk.protocols.query.unmarshall.XmlElement;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/**
 * Reads from a known endpoint with the SDK's signer and plain {@link Connections}. The SDK's client takes most of a
 * second to start, and for each request more time than several megabytes of the answer. Thread-safe.
 */
final class DirectReads implements Reads {
    private static final AwsV4HttpSigner SIGNER = AwsV4HttpSigner.create();
    private static final int LONGEST_ERROR = 64 << 10;
    private static final int MOST_SIGNATURES = 256;

    private final Access access;
    private final URI endpoint;
    private final String region;
    private final Connections connections;

    /** By object. A signature need not cover the range, so all reads within a second share one. */
    private final Map<String, Signature> signatures = new ConcurrentHashMap<>();

    private record Signature(long second, Signed request) {}

    private record Signed(String method, String target, List<Header> headers) {
        ClassicHttpRequest toHttp() {
            ClassicHttpRequest request = new BasicClassicHttpRequest(method, null, null, target);
            for (Header header : headers) {
                request.addHeader(header);
            }
            return request;
        }
    }

    private DirectReads(Access access) {
        this.access = access;
        this.endpoint = access.endpoint().orElseThrow();
        this.region = access.region().filter(name -> !name.equals("aws-global")).orElse("us-east-1");
        this.connections = Connections.to(endpoint);
    }

    /** Empty for Amazon's own service, and for an endpoint behind a proxy. */
    static Optional<Reads> of(Access access) {
        return access.endpoint().isPresent() && !isBehindProxy(access.endpoint().get())
                ? Optional.of(new DirectReads(access))
                : Optional.empty();
    }

    /** By the settings that the SDK's client follows. */
    private static boolean isBehindProxy(URI endpoint) {
        ProxyConfiguration proxy = ProxyConfiguration.builder().build();
        String host = endpoint.getHost().toLowerCase(Locale.ROOT);
        return proxy.host() != null && proxy.nonProxyHosts().stream().noneMatch(host::matches);
    }

    /** Amazon reserves suffixes such as {@code --x-s3} for kinds of buckets that are addressed and signed in other ways. */
    static boolean canName(String bucket) {
        return !(bucket.contains("--") && bucket.endsWith("-s3"));
    }

    /** Loads the classes that a request needs. It sends nothing, and asks for no key. */
    static void warmUp(Access access, Location location) {
        DirectReads reads = new DirectReads(access);
        reads.sign(reads.request(SdkHttpMethod.GET, location), AwsBasicCredentials.create("none", "none"))
                .toHttp();
    }

    @Override
    public Item head(Location object) throws IOException {
        try (Body answer = send(request(SdkHttpMethod.HEAD, object))) {
            String modified = answer.header("Last-Modified");
            return new Item(
                    object.key(),
                    Long.parseLong(answer.header("Content-Length")),
                    answer.header("ETag"),
                    modified == null ? null : Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(modified)));
        } catch (NumberFormatException | DateTimeException e) {
            throw new IOException("an answer whose length or time cannot be read");
        }
    }

    @Override
    public Body get(Location object, String range, String ifMatch) throws IOException {
        ClassicHttpRequest request = signedGet(object).toHttp();
        if (range != null) {
            request.addHeader("Range", range);
        }
        if (ifMatch != null) {
            request.addHeader("If-Match", ifMatch);
        }
        return send(request);
    }

    @Override
    public Page list(Location directory, String delimiter, Integer maxKeys, String token) throws IOException {
        SdkHttpRequest.Builder request = request(SdkHttpMethod.GET, directory.withKey(""))
                .putRawQueryParameter("list-type", "2")
                .putRawQueryParameter("encoding-type", "url") // XML cannot hold all characters of a key
                .putRawQueryParameter("prefix", directory.prefix());
        putIfGiven(request, "delimiter", delimiter);
        putIfGiven(request, "max-keys", maxKeys);
        putIfGiven(request, "continuation-token", token);
        try (Body answer = send(request)) {
            return page(XmlDomParser.parse(answer.bytes()));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException("a listing whose keys, lengths or times cannot be read");
        }
    }

    private static void putIfGiven(SdkHttpRequest.Builder request, String name, Object value) {
        if (value != null) {
            request.putRawQueryParameter(name, value.toString());
        }
    }

    private static Page page(XmlElement page) throws IOException {
        boolean escaped = "url".equals(text(page, "EncodingType"));
        List<Item> objects = new ArrayList<>();
        for (XmlElement object : page.getElementsByName("Contents")) {
            String modified = text(object, "LastModified");
            objects.add(new Item(
                    key(text(object, "Key"), escaped),
                    Long.parseLong(text(object, "Size")),
                    text(object, "ETag"),
                    modified == null ? null : Instant.parse(modified)));
        }
        List<String> prefixes = new ArrayList<>();
        for (XmlElement common : page.getElementsByName("CommonPrefixes")) {
            prefixes.add(key(text(common, "Prefix"), escaped));
        }
        String truncated = text(page, "IsTruncated");
        return Page.of(
                objects,
                prefixes,
                truncated == null ? null : Boolean.valueOf(truncated),
                text(page, "NextContinuationToken"));
    }

    private static String key(String text, boolean escaped) throws IOException {
        return Answers.present(escaped ? SdkHttpUtils.urlDecode(text) : text);
    }

    /** Null if there is no such child. */
    private static String text(XmlElement parent, String child) {
        return parent.getOptionalElementByName(child)
                .map(XmlElement::textContent)
                .orElse(null);
    }

    private SdkHttpRequest.Builder request(SdkHttpMethod method, Location location) {
        String bucket = SdkHttpUtils.appendUri(endpoint.getRawPath(), location.bucket());
        String key = location.key();
        boolean usualPort = SdkHttpUtils.isUsingStandardPort(endpoint.getScheme(), endpoint.getPort());
        return SdkHttpRequest.builder()
                .method(method)
                .protocol(endpoint.getScheme())
                .host(endpoint.getHost())
                .port(endpoint.getPort())
                .encodedPath(key.isEmpty() ? bucket : bucket + "/" + SdkHttpUtils.urlEncodeIgnoreSlashes(key))
                .putHeader("Host", usualPort ? endpoint.getHost() : endpoint.getRawAuthority())
                .putHeader("User-Agent", "rondo");
    }

    private Signed signedGet(Location object) {
        long second = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
        String name = object.toString();
        Signature known = signatures.get(name);
        if (known == null || known.second != second) {
            if (signatures.size() >= MOST_SIGNATURES) {
                signatures.clear();
            }
            known = new Signature(second, sign(request(SdkHttpMethod.GET, object), access.key()));
            signatures.put(name, known);
        }
        return known.request;
    }

    private Signed sign(SdkHttpRequest.Builder request, AwsCredentials key) {
        SdkHttpRequest signed = SIGNER.sign(SignRequest.builder(key)
                        .request(request.build())
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                        .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                        .build())
                .request();
        List<Header> headers = new ArrayList<>();
        signed.forEachHeader((name, values) -> headers.add(new BasicHeader(name, String.join(",", values))));
        String path =
                signed.encodedPath().replace("//", "/%2F"); // as the SDK's client does, since relays merge slashes
        String query = signed.encodedQueryParameters().map(text -> "?" + text).orElse("");
        return new Signed(signed.method().name(), path + query, headers);
    }

    private Body send(SdkHttpRequest.Builder request) throws IOException {
        return send(sign(request, access.key()).toHttp());
    }

    private Body send(ClassicHttpRequest request) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
        Body answer = connections.send(request);
        if (answer.status() / 100 != 2) {
            throw refusal(answer);
        }
        return answer;
    }

    private static AwsServiceException refusal(Body answer) throws IOException {
        XmlElement error;
        try (answer) {
            byte[] bytes = answer.bytes().readNBytes(LONGEST_ERROR);
            if (bytes.length == LONGEST_ERROR) {
                answer.bytes().abort();
            }
            error = XmlDomParser.parse(new ByteArrayInputStream(bytes));
        } catch (SdkClientException notXml) {
            error = XmlElement.empty();
        }
        SdkHttpResponse.Builder response = SdkHttpResponse.builder().statusCode(answer.status());
        for (String name : Refusals.HEADERS) {
            if (answer.header(name) != null) {
                response.putHeader(name, answer.header(name));
            }
        }
        return S3Exception.builder()
                .statusCode(answer.status())
                .awsErrorDetails(AwsErrorDetails.builder()
                        .errorCode(text(error, "Code"))
                        .errorMessage(text(error, "Message"))
                        .sdkHttpResponse(response.build())
                        .build())
                .build();
    }
}
