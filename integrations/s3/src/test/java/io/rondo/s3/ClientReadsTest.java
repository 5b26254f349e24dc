package io.rondo.s3;

import io.rondo.testing.s3.ObjectServer;

/** The name of its buckets makes them take the way of Amazon's. */
class ClientReadsTest extends BucketStorageContract {
    static final String SUFFIX = "--ol-s3";

    ClientReadsTest() {
        super(ObjectServer.Kind.MINIO, SUFFIX);
    }
}
