package io.rondo.s3;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.RequestSigner;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;

/** Signs with the key of buckets for another service, such as a catalog. */
record ServiceSigner(Access access, String service, String region) implements RequestSigner {
    /** @param region empty for that of the access */
    static RequestSigner of(Access access, String service, String region) {
        return new ServiceSigner(
                access,
                service,
                Optional.of(region)
                        .filter(name -> !name.isEmpty())
                        .or(access::region)
                        .orElseThrow(() -> RondoException.user(
                                "bucket-settings-unusable",
                                "There is no region in which to sign requests to " + service
                                        + ". Set AWS_REGION, or the catalog's property rest.signing-region.")));
    }

    @Override
    public Map<String, String> headers(String method, URI uri, byte[] body) {
        SdkHttpRequest signed = AwsV4HttpSigner.create()
                .sign(SignRequest.builder(access.key())
                        .request(SdkHttpRequest.builder()
                                .method(SdkHttpMethod.fromValue(method))
                                .uri(uri)
                                .build())
                        .payload(ContentStreamProvider.fromByteArray(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                        .build())
                .request();
        Map<String, String> headers = new HashMap<>();
        signed.forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
        return headers;
    }
}
