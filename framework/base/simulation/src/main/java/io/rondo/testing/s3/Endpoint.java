package io.rondo.testing.s3;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/** A server or its proxy, with the settings that keep Amazon's SDK from looking anywhere else. */
public interface Endpoint {
    URI endpoint();

    /** For a child process. */
    default Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL",
                endpoint().toString(),
                "AWS_ENDPOINT_URL_S3",
                endpoint().toString(),
                "AWS_REGION",
                ObjectServer.REGION,
                "AWS_ACCESS_KEY_ID",
                ObjectServer.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY",
                ObjectServer.SECRET_KEY,
                "AWS_SESSION_TOKEN",
                "",
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_CONFIG_FILE",
                "/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE",
                "/dev/null");
    }

    /** The same as system properties, which the SDK prefers to the environment. */
    default Map<String, String> properties() {
        return Map.of(
                "aws.endpointUrl",
                endpoint().toString(),
                "aws.endpointUrlS3",
                endpoint().toString(),
                "aws.region",
                ObjectServer.REGION,
                "aws.accessKeyId",
                ObjectServer.ACCESS_KEY,
                "aws.secretAccessKey",
                ObjectServer.SECRET_KEY,
                "aws.disableEc2Metadata",
                "true",
                "aws.configFile",
                "/dev/null",
                "aws.sharedCredentialsFile",
                "/dev/null");
    }

    /** Sets the properties in this JVM, until the result is closed. */
    default Restore useInThisJvm() {
        Map<String, String> before = new HashMap<>();
        properties().forEach((name, value) -> before.put(name, System.setProperty(name, value)));
        return () -> before.forEach((name, value) -> {
            if (value == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, value);
            }
        });
    }

    /** Gives the system properties their former values. */
    interface Restore extends AutoCloseable {
        @Override
        void close();
    }
}
