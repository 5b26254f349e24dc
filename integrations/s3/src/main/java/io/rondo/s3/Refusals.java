package io.rondo.s3;

import io.rondo.base.error.RondoException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Words a server's errors. Their own text is neither shown nor kept as a cause, since it may quote a key. */
final class Refusals {
    private static final Set<String> TEMPORARY = Set.of(
            "SlowDown",
            "InternalError",
            "ServiceUnavailable",
            "RequestTimeout",
            "IncompleteBody",
            "BadDigest",
            "OperationAborted",
            "ConditionalRequestConflict");
    private static final Set<String> EXPIRED =
            Set.of("ExpiredToken", "InvalidToken", "InvalidTokenId", "TokenRefreshRequired");

    /** Of Alibaba's OSS and Tencent's COS. */
    private static final Set<String> HOST_STYLE_DEMANDED =
            Set.of("SecondLevelDomainForbidden", "PathStyleDomainForbidden");

    private static final Pattern DENIED_ACTION = Pattern.compile("not authorized to perform: (\\w+:\\w+)");
    private static final Pattern EXPECTED_REGION = Pattern.compile("expecting '([\\w-]+)'");

    private static final String DATE = "Date";
    private static final String BUCKET_REGION = "x-amz-bucket-region";
    private static final String REDIRECT = "Location";

    private Refusals() {}

    /** Empty for the answer to a HEAD, which has no body. */
    static String code(S3Exception e) {
        return e.awsErrorDetails() == null
                ? ""
                : Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "");
    }

    static boolean isTemporary(S3Exception e) {
        int status = e.statusCode();
        return TEMPORARY.contains(code(e)) || status == 408 || status == 429 || (status >= 500 && status != 501);
    }

    /** Whether the key or the upload is missing, rather than the bucket. */
    static boolean isMissing(S3Exception e) {
        return e.statusCode() == 404 && !code(e).equals("NoSuchBucket");
    }

    static boolean isTimeout(Exception failure) {
        return causes(failure).anyMatch(SocketTimeoutException.class::isInstance);
    }

    static boolean isUnreachable(Exception failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof ConnectException
                        || cause instanceof UnknownHostException
                        || cause instanceof NoRouteToHostException
                        || cause instanceof SSLException);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    static String reason(Exception failure) {
        if (failure instanceof S3Exception answer) {
            return ("HTTP " + answer.statusCode() + " " + code(answer)).strip();
        }
        Throwable root = causes(failure).reduce((outer, inner) -> inner).orElseThrow();
        return root instanceof UnknownHostException
                ? "unknown host"
                : Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
    }

    static RondoException unreachable(Exception failure, Access access, Location location, Operation operation) {
        String trouble = causes(failure)
                        .anyMatch(cause ->
                                cause instanceof CertificateException || cause instanceof SSLPeerUnverifiedException)
                ? " has a certificate that Java does not accept (" + reason(failure)
                        + "). Check the host's name, and add"
                        + " the issuer to Java's trust store, or name another with -Djavax.net.ssl.trustStore=FILE in"
                        + " RONDO_JAVA_OPTS."
                : " does not answer (" + reason(failure) + "). "
                        + access.advice("Check AWS_ENDPOINT_URL and the network.");
        return RondoException.user(
                "bucket-unreachable", location + " cannot be " + operation.verb + ": " + access.server() + trouble);
    }

    static RondoException noCredentials(Access access) {
        return RondoException.user(
                "bucket-credentials-missing",
                "There are no credentials for " + access.server() + ". Set AWS_ACCESS_KEY_ID and"
                        + " AWS_SECRET_ACCESS_KEY, or name a profile in AWS_PROFILE and sign in if it needs that. For a public"
                        + " bucket, set AWS_NO_SIGN_REQUEST=true.");
    }

    static RondoException webPage(Access access, Location location) {
        return RondoException.user(
                "bucket-refused",
                location + " cannot be read: " + access.server() + " answers with a web page. "
                        + access.advice("Set AWS_ENDPOINT_URL to a server for S3."));
    }

    static RondoException of(S3Exception e, Access access, Location location, Operation operation) {
        String start = location + " cannot be " + operation.verb + ": ";
        String server = access.server();
        String code = code(e);
        if (code.equals("NoSuchBucket")) {
            return RondoException.user(
                    "no-such-bucket",
                    start + "there is no bucket " + location.bucket() + " at " + server + ". "
                            + access.advice("Check its name and AWS_ENDPOINT_URL."));
        } else if (code.equals("RequestTimeTooSkewed")) {
            return RondoException.user(
                    "bucket-clock-skew",
                    start + "this machine's clock is too far from that of " + server
                            + header(e, DATE)
                                    .map(date -> ", where it is " + date)
                                    .orElse("")
                            + ". Set the clock.");
        } else if (redirect(e).isPresent()) {
            return RondoException.user(
                    "bucket-refused",
                    start + server + " redirects to " + redirect(e).get() + ". "
                            + access.advice("Set AWS_ENDPOINT_URL to the server for S3 itself."));
        } else if (isWrongRegion(e)) {
            return RondoException.user(
                    "bucket-wrong-region",
                    start + "the bucket is not in the region " + access.region().orElse("us-east-1")
                            + rightRegion(e).map(region -> ", but in " + region).orElse("") + ". "
                            + access.advice(
                                    "Set AWS_REGION to " + rightRegion(e).orElse("its region") + "."));
        }
        if (access.isFromCatalog() && EXPIRED.contains(code)) { // the next attempt asks for a new one
            return RondoException.retryable(
                    "bucket-key-unavailable",
                    start + server + " says that the key from the table's catalog has expired or is not valid.");
        }
        return ofKey(code)
                .map(wrong -> RondoException.user(
                        "bucket-credentials-wrong",
                        start + server + wrong.fault + access.advice(wrong.advice + " or the profile.")))
                .orElseGet(() -> ofRequest(e, access, location, operation, start));
    }

    private record WrongKey(String fault, String advice) {}

    private static Optional<WrongKey> ofKey(String answer) {
        if (answer.equals("InvalidAccessKeyId")) {
            return Optional.of(new WrongKey(" does not know the access key. ", "Check AWS_ACCESS_KEY_ID"));
        } else if (answer.equals("SignatureDoesNotMatch")) {
            return Optional.of(new WrongKey(" says that the secret key is wrong. ", "Check AWS_SECRET_ACCESS_KEY"));
        }
        return EXPIRED.contains(answer)
                ? Optional.of(
                        new WrongKey(" says that the session has expired or is not valid. ", "Renew AWS_SESSION_TOKEN"))
                : Optional.empty();
    }

    private static RondoException ofRequest(
            S3Exception e, Access access, Location location, Operation operation, String start) {
        String server = access.server();
        if (code(e).equals("InvalidObjectState")) {
            return RondoException.user("bucket-refused", start + "it is archived. Restore it first.");
        } else if (HOST_STYLE_DEMANDED.contains(code(e))) {
            return RondoException.user(
                    "bucket-refused",
                    start + server + " wants the bucket in the host name. "
                            + access.advice("Set AWS_ADDRESSING_STYLE=virtual."));
        } else if (e.statusCode() == 407) {
            return RondoException.user(
                    "bucket-unreachable",
                    start + "the proxy wants another user or password. Give them in HTTPS_PROXY or HTTP_PROXY, as in"
                            + " http://USER:PASSWORD@HOST:PORT.");
        } else if (e.statusCode() == 403 || e.statusCode() == 401) {
            return RondoException.user(
                    "access-denied",
                    start + server + " denies access. " + deniedAction(e).orElseGet(operation::needs) + " "
                            + access.advice(
                                    "Compare the policy with the one in docs/reference/buckets.md, and check whose"
                                            + " credentials are in use. Some buckets need AWS_SERVER_SIDE_ENCRYPTION or"
                                            + " AWS_REQUEST_PAYER."));
        } else if (e.statusCode() == 405 && location.bucket().endsWith("--table-s3")) {
            return RondoException.user(
                    "bucket-refused",
                    start + "it belongs to S3 Tables, which lists no files, so Rondo cannot write there. Keep the table"
                            + " in an ordinary bucket.");
        }
        return RondoException.user(
                "bucket-refused",
                start + server + " answers " + reason(e) + ". "
                        + access.advice("Check the path, and that this is a server for S3."));
    }

    /** AWS names the action, which may be another than the request's: one of KMS, or the listing that tells of an absent key. */
    private static Optional<String> deniedAction(S3Exception e) {
        return DENIED_ACTION
                .matcher(String.valueOf(e.getMessage()))
                .results()
                .findFirst()
                .map(found -> found.group(1))
                .filter(action -> !action.contains("Multipart")) // those are named together
                .map(action -> "The request needs " + action + ".");
    }

    /** That of a web server. S3's own have a code or a region. */
    private static Optional<String> redirect(S3Exception e) {
        return header(e, REDIRECT)
                .filter(any -> e.statusCode() / 100 == 3
                        && code(e).isEmpty()
                        && header(e, BUCKET_REGION).isEmpty())
                .flatMap(AwsConfiguration::parse)
                .map(url -> url.getScheme() + "://" + url.getAuthority());
    }

    private static boolean isWrongRegion(S3Exception e) {
        return e.statusCode() == 301
                || Set.of("AuthorizationHeaderMalformed", "IllegalLocationConstraintException", "InvalidRegion")
                        .contains(code(e));
    }

    private static Optional<String> rightRegion(S3Exception e) {
        return header(e, BUCKET_REGION)
                .or(() -> EXPECTED_REGION
                        .matcher(String.valueOf(e.getMessage()))
                        .results()
                        .findFirst()
                        .map((MatchResult found) -> found.group(1)));
    }

    private static Optional<String> header(S3Exception e, String name) {
        return Optional.ofNullable(e.awsErrorDetails())
                .map(details -> details.sdkHttpResponse())
                .flatMap(response -> response.firstMatchingHeader(name));
    }
}
