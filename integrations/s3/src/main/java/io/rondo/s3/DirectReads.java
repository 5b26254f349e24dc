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
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.protocols.query.unmarshall.XmlDomParser;
import software.amazon.awssdk.protocols.query.unmarshall.XmlElement;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/**
 * Reads from a known endpoint with the SDK's signer and HTTP client alone. Its client for S3 takes most of a second to
 * start, and for each request more time than a megabyte of the answer.
 */
final class DirectReads implements Reads {
    private static final AwsV4HttpSigner SIGNER = AwsV4HttpSigner.create();
    private static final int LONGEST_ERROR = 64 << 10;

    private final Access access;
    private final SdkHttpClient http;
    private final URI endpoint;
    private final String region;

    DirectReads(Access access, SdkHttpClient http) {
        this.access = access;
        this.http = http;
        this.endpoint = access.endpoint().orElseThrow();
        this.region = access.region().filter(name -> !name.equals("aws-global")).orElse("us-east-1");
    }

    /** Amazon reserves suffixes such as {@code --x-s3} for kinds of buckets that are addressed and signed in other ways. */
    static boolean canReach(Access access, String bucket) {
        return access.endpoint().isPresent() && !(bucket.contains("--") && bucket.endsWith("-s3"));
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
        SdkHttpRequest.Builder request = request(SdkHttpMethod.GET, object);
        if (range != null) {
            request.putHeader("Range", range);
        }
        if (ifMatch != null) {
            request.putHeader("If-Match", ifMatch);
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
        return SdkHttpRequest.builder()
                .method(method)
                .protocol(endpoint.getScheme())
                .host(endpoint.getHost())
                .port(endpoint.getPort())
                .encodedPath(key.isEmpty() ? bucket : bucket + "/" + SdkHttpUtils.urlEncodeIgnoreSlashes(key))
                .putHeader("User-Agent", "rondo");
    }

    private Body send(SdkHttpRequest.Builder request) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
        SdkHttpRequest signed = SIGNER.sign(SignRequest.builder(access.key())
                        .request(request.build())
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                        .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                        .build())
                .request();
        HttpExecuteResponse response = http.prepareRequest(
                        HttpExecuteRequest.builder().request(signed).build())
                .call();
        Body answer =
                new Body(response.httpResponse(), response.responseBody().orElseGet(AbortableInputStream::createEmpty));
        if (!answer.response().isSuccessful()) {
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
        return S3Exception.builder()
                .statusCode(answer.response().statusCode())
                .awsErrorDetails(AwsErrorDetails.builder()
                        .errorCode(text(error, "Code"))
                        .errorMessage(text(error, "Message"))
                        .sdkHttpResponse(answer.response())
                        .build())
                .build();
    }
}
