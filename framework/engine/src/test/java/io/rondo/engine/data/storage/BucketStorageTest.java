package io.rondo.engine.data.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketStorageTest {
    @ParameterizedTest
    @CsvSource({
        "s3://b/k, true",
        "s3a://b, true",
        "s3:/mistyped, true",
        "s3:file.jar, false",
        "s3/file.jar, false",
        "s3n://b/k, false",
        "file:/s3://b, false"
    })
    void aPathIsInABucketByItsScheme(String path, boolean expected) {
        assertEquals(expected, BucketStorage.isInBucket(path));
    }
}
