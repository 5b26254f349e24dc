package io.rondo.s3;

import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** Stops the answers that the SDK would misread, or for which it has no exception of its own. */
final class AnswerCheck implements ExecutionInterceptor {
    /** Some web servers have a page for every path. A page that is stored in a bucket has an ETag. */
    static final class WebPage extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Override
    public void beforeUnmarshalling(Context.BeforeUnmarshalling context, ExecutionAttributes attributes) {
        SdkHttpResponse answer = context.httpResponse();
        if ((context.request() instanceof HeadObjectRequest || context.request() instanceof ListObjectsV2Request)
                && answer.firstMatchingHeader("ETag").isEmpty()
                && answer.firstMatchingHeader("Content-Type").orElse("").startsWith("text/html")) {
            throw new WebPage();
        }
    }

    /** A listing with a broken escape is asked for again, like any other damaged answer. */
    @Override
    public void afterUnmarshalling(Context.AfterUnmarshalling context, ExecutionAttributes attributes) {
        if (context.response() instanceof ListObjectsV2Response page && page.encodingType() == EncodingType.URL) {
            try {
                page.contents().forEach(object -> SdkHttpUtils.urlDecode(object.key()));
                page.commonPrefixes().forEach(common -> SdkHttpUtils.urlDecode(common.prefix()));
            } catch (IllegalArgumentException e) {
                throw SdkClientException.create("a listing whose keys cannot be read");
            }
        }
    }
}
