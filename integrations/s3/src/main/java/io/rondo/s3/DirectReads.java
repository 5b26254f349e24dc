package io.rondo.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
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

    private record Signed(String method, String target, Map<String, String> headers) {
        /** A null value adds nothing. */
        Signed with(String name, String value) {
            if (value == null) {
                return this;
            }
            Map<String, String> more = new LinkedHashMap<>(headers);
            more.put(name, value);
            return new Signed(method, target, more);
        }
    }

    private DirectReads(Access access) {
        this.access = access;
        this.endpoint = access.endpoint().orElseThrow();
        this.region = access.region().filter(name -> !name.equals("aws-global")).orElse("us-east-1");
        this.connections = Connections.to(endpoint);
    }

    /** Empty for Amazon's own service, for buckets in the host name, and for an endpoint behind a proxy. */
    static Optional<DirectReads> of(Access access) {
        return access.endpoint()
                .filter(uri -> access.namesBucketInPath()
                        && Proxies.OF_THIS_PROCESS
                                .to(uri.getScheme(), uri.getHost(), uri.getPort())
                                .isEmpty())
                .map(uri -> new DirectReads(access));
    }

    /** Amazon reserves suffixes such as {@code --x-s3} for kinds of buckets that are addressed and signed in other ways. */
    static boolean canName(String bucket) {
        return !(bucket.contains("--") && bucket.endsWith("-s3"));
    }

    /** Loads the classes that a request and its answer need. It sends nothing, and asks for no key. */
    void warmUp(Location location) {
        sign(request(SdkHttpMethod.GET, location), AwsBasicCredentials.create("none", "none"));
        error("<a>b</a>".getBytes(UTF_8));
        time("Sat, 01 Jan 2000 00:00:00 GMT");
    }

    /** Null for null. */
    private static Instant time(String header) {
        return header == null ? null : Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(header));
    }

    @Override
    public Item head(Location object) throws IOException {
        try (Body answer = send(request(SdkHttpMethod.HEAD, object))) {
            Refusals.requireNoWebPage(answer.header("Content-Type"), answer.header("ETag"), object);
            return new Item(
                    object.key(),
                    Long.parseLong(answer.header("Content-Length")),
                    answer.header("ETag"),
                    time(answer.header("Last-Modified")));
        } catch (NumberFormatException | DateTimeException e) {
            throw new IOException("an answer whose length or time cannot be read");
        }
    }

    @Override
    public Body get(Location object, String range, String ifMatch) throws IOException {
        return send(signedGet(object).with("Range", range).with("If-Match", ifMatch));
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
            Refusals.requireNoWebPage(answer.header("Content-Type"), answer.header("ETag"), directory);
            return page(Xml.parse(answer.bytes()));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException("a listing whose keys, lengths or times cannot be read");
        }
    }

    private static void putIfGiven(SdkHttpRequest.Builder request, String name, Object value) {
        if (value != null) {
            request.putRawQueryParameter(name, value.toString());
        }
    }

    private static Page page(Xml page) throws IOException {
        boolean escaped = "url".equals(page.text("EncodingType"));
        List<Item> objects = new ArrayList<>();
        for (Xml object : page.all("Contents")) {
            String modified = object.text("LastModified");
            objects.add(new Item(
                    key(object.text("Key"), escaped),
                    Long.parseLong(object.text("Size")),
                    object.text("ETag"),
                    modified == null ? null : Instant.parse(modified)));
        }
        List<String> prefixes = new ArrayList<>();
        for (Xml common : page.all("CommonPrefixes")) {
            prefixes.add(key(common.text("Prefix"), escaped));
        }
        String truncated = page.text("IsTruncated");
        return Page.of(
                objects,
                prefixes,
                truncated == null ? null : Boolean.valueOf(truncated),
                page.text("NextContinuationToken"));
    }

    private static String key(String text, boolean escaped) throws IOException {
        return Answers.present(escaped ? SdkHttpUtils.urlDecode(text) : text);
    }

    private SdkHttpRequest.Builder request(SdkHttpMethod method, Location location) {
        String bucket = SdkHttpUtils.appendUri(endpoint.getRawPath(), location.bucket());
        String key = location.key();
        boolean usualPort = SdkHttpUtils.isUsingStandardPort(endpoint.getScheme(), endpoint.getPort());
        SdkHttpRequest.Builder request = SdkHttpRequest.builder()
                .method(method)
                .protocol(endpoint.getScheme())
                .host(endpoint.getHost())
                .port(endpoint.getPort())
                .encodedPath(key.isEmpty() ? bucket : bucket + "/" + SdkHttpUtils.urlEncodeIgnoreSlashes(key))
                .putHeader("Host", usualPort ? endpoint.getHost() : endpoint.getRawAuthority())
                .putHeader("User-Agent", "rondo");
        return access.options().requesterPays() ? request.putHeader(Clients.PAYER, Clients.REQUESTER) : request;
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
        String path =
                signed.encodedPath().replace("//", "/%2F"); // as the SDK's client does, since relays merge slashes
        String query = signed.encodedQueryParameters().map(text -> "?" + text).orElse("");
        Map<String, String> headers = new LinkedHashMap<>();
        signed.forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
        return new Signed(signed.method().name(), path + query, headers);
    }

    private Body send(SdkHttpRequest.Builder request) throws IOException {
        return send(sign(request, access.key()));
    }

    private Body send(Signed request) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
        Body answer = connections.send(request.method, request.target, request.headers);
        if (answer.status() / 100 != 2) {
            throw refusal(answer);
        }
        return answer;
    }

    private static Xml error(byte[] bytes) {
        try {
            return bytes.length == 0 ? Xml.empty() : Xml.parse(new ByteArrayInputStream(bytes));
        } catch (IOException notXml) {
            return Xml.empty();
        }
    }

    private static AwsServiceException refusal(Body answer) throws IOException {
        Xml error;
        try (answer) {
            byte[] bytes = answer.bytes().readNBytes(LONGEST_ERROR);
            if (bytes.length == LONGEST_ERROR) {
                answer.bytes().abort();
            }
            error = error(bytes);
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
                        .errorCode(error.text("Code"))
                        .errorMessage(error.text("Message"))
                        .sdkHttpResponse(response.build())
                        .build())
                .build();
    }
}
