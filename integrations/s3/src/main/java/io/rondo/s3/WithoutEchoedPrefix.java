package io.rondo.s3;

import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** SeaweedFS escapes the keys of a listing but not its prefix, which the SDK fails to unescape if it has a %. */
final class WithoutEchoedPrefix implements ExecutionInterceptor {
    @Override
    public SdkResponse modifyResponse(Context.ModifyResponse context, ExecutionAttributes attributes) {
        return context.response() instanceof ListObjectsV2Response page
                ? page.toBuilder().prefix(null).build()
                : context.response();
    }
}
