package io.rondo.s3;

import java.io.IOException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** Reads through the SDK's client, which knows the host, the region and the way of signing for each of Amazon's buckets. */
record ClientReads(S3Client client) implements Reads {
    @Override
    public Item head(Location object) throws IOException {
        HeadObjectResponse head =
                client.headObject(request -> request.bucket(object.bucket()).key(object.key()));
        Refusals.requireNoWebPage(head.contentType(), head.eTag(), object);
        return new Item(object.key(), Answers.present(head.contentLength()), head.eTag(), head.lastModified());
    }

    @Override
    public Body get(Location object, String range, String ifMatch) {
        var body = client.getObject(request ->
                request.bucket(object.bucket()).key(object.key()).range(range).ifMatch(ifMatch));
        SdkHttpResponse response = body.response().sdkHttpResponse();
        return new Body(
                response.statusCode(),
                name -> response.firstMatchingHeader(name).orElse(null),
                AbortableInputStream.create(body, body));
    }

    @Override
    public Page list(Location directory, String delimiter, Integer maxKeys, String token) throws IOException {
        ListObjectsV2Response page = client.listObjectsV2(request -> request.bucket(directory.bucket())
                .prefix(directory.prefix())
                .encodingType(EncodingType.URL) // XML cannot hold all characters of a key
                .delimiter(delimiter)
                .maxKeys(maxKeys)
                .continuationToken(token));
        return Page.of(
                page.contents().stream()
                        .map(object -> new Item(object.key(), object.size(), object.eTag(), object.lastModified()))
                        .toList(),
                page.commonPrefixes().stream().map(CommonPrefix::prefix).toList(),
                page.isTruncated(),
                page.nextContinuationToken());
    }
}
