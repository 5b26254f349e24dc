package io.rondo.s3;

import io.rondo.base.error.RondoException;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.utils.Lazy;

/** A source of credentials that the user has configured. It is set up on first use, and its failure names it. */
final class CredentialSource implements AwsCredentialsProvider {
    private final String name;
    private final String advice;
    private final Lazy<AwsCredentialsProvider> provider;

    CredentialSource(String name, String advice, Supplier<AwsCredentialsProvider> provider) {
        this.name = name;
        this.advice = advice;
        this.provider = new Lazy<>(provider);
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return provider.getValue().resolveCredentials();
        } catch (RuntimeException e) { // its message may quote what a credential process printed
            throw RondoException.user(
                    "bucket-credentials-missing",
                    name + " gives no credentials. No other source is tried, since it may be another identity. "
                            + advice);
        }
    }
}
