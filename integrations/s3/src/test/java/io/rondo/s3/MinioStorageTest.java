package io.rondo.s3;

import io.rondo.testing.s3.ObjectServer;

class MinioStorageTest extends BucketStorageContract {
    MinioStorageTest() {
        super(ObjectServer.Kind.MINIO);
    }
}
