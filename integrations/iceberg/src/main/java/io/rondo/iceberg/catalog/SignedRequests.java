package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.RequestSigner;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.rest.HTTPHeaders;
import org.apache.iceberg.rest.HTTPRequest;
import org.apache.iceberg.rest.ImmutableHTTPRequest;
import org.apache.iceberg.rest.RESTClient;
import org.apache.iceberg.rest.auth.AuthManager;
import org.apache.iceberg.rest.auth.AuthProperties;
import org.apache.iceberg.rest.auth.AuthSession;

/**
 * Signs a REST catalog's requests, as Glue and S3 Tables demand. Iceberg's own class for that would take a worker's
 * credentials for a job. The library makes this one by its name, in the thread that connects.
 */
public final class SignedRequests implements AuthManager {
    private static final String OLD_SWITCH = "rest.sigv4-enabled";
    private static final String KEY_ID = "rest.access-key-id";
    private static final String SECRET = "rest.secret-access-key";

    private RequestSigner signer;

    public SignedRequests(String catalogName) {}

    static void useIfAskedFor(Map<String, String> properties) {
        if (Boolean.parseBoolean(properties.remove(OLD_SWITCH))
                || AuthProperties.AUTH_TYPE_SIGV4.equalsIgnoreCase(properties.get(AuthProperties.AUTH_TYPE))) {
            if (properties.containsKey("token") || properties.containsKey("credential")) {
                throw new IllegalPlan(
                        "Rondo signs a catalog's requests with SigV4 or sends a token, but not both. Leave"
                                + " out token and credential, or rest.auth.type.");
            }
            properties.put(AuthProperties.AUTH_TYPE, SignedRequests.class.getName());
        }
    }

    static boolean isUsed(Map<String, String> properties) {
        return SignedRequests.class.getName().equals(properties.get(AuthProperties.AUTH_TYPE));
    }

    /** The first call has only the user's properties. A server must not choose for which service it gets signatures. */
    @Override
    public AuthSession catalogSession(RESTClient client, Map<String, String> properties) {
        if (signer == null) {
            signer = signer(properties);
        }
        return new AuthSession() {
            @Override
            public HTTPRequest authenticate(HTTPRequest request) {
                return signed(request);
            }

            @Override
            public void close() {}
        };
    }

    private static RequestSigner signer(Map<String, String> properties) {
        try {
            return keyHolder(properties)
                    .signer(
                            properties.getOrDefault("rest.signing-name", "execute-api"),
                            properties.getOrDefault("rest.signing-region", ""));
        } catch (RondoException e) {
            if (e.code().equals("bucket-not-allowed")) {
                throw new IllegalPlan("This cluster's workers lend jobs no key for SigV4. Give the catalog the secrets "
                        + KEY_ID + " and " + SECRET + ".");
            }
            throw e;
        }
    }

    private static BucketStorage keyHolder(Map<String, String> properties) {
        String id = properties.getOrDefault(KEY_ID, "");
        String secret = properties.getOrDefault(SECRET, "");
        if (id.isBlank() != secret.isBlank()) {
            throw new IllegalPlan(
                    "The catalog has only one of " + KEY_ID + " and " + SECRET + ". Give both, or neither.");
        } else if (id.isBlank()) {
            return (BucketStorage) JobStorages.current().apply("s3://catalog");
        }
        var key =
                new BucketGrant("", "", id, secret, properties.getOrDefault("rest.session-token", ""), Long.MAX_VALUE);
        return VendedKeys.grants().storage("s3", bucket -> key);
    }

    private HTTPRequest signed(HTTPRequest request) {
        byte[] body = Objects.requireNonNullElse(request.encodedBody(), "").getBytes(StandardCharsets.UTF_8);
        Map<String, String> signature = signer.headers(request.method().name(), request.requestUri(), body);
        return ImmutableHTTPRequest.builder()
                .from(request)
                .headers(HTTPHeaders.of(signature).putIfAbsent(request.headers()))
                .build();
    }

    @Override
    public void close() {}
}
