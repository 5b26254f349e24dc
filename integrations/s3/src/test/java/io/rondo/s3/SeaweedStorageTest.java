package io.rondo.s3;

import io.rondo.testing.s3.ObjectServer;

class SeaweedStorageTest extends BucketStorageContract {
    SeaweedStorageTest() {
        super(ObjectServer.Kind.SEAWEEDFS);
    }
}
