package io.rondo.s3;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.BetweenJobs;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.storage.BucketOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.utils.Lazy;

/** Finds the endpoint, the region and the credentials as AWS's own command does. The SDK's system properties come first. */
record AwsConfiguration(UnaryOperator<String> properties, UnaryOperator<String> environment, ProfileFile profiles) {
    private static final List<String> PROPERTIES = List.of(
            "aws.endpointUrlS3",
            "aws.endpointUrl",
            "aws.region",
            "aws.profile",
            "aws.configFile",
            "aws.sharedCredentialsFile",
            "aws.accessKeyId");

    /** A profile without any of these has only settings, such as a region. */
    private static final List<String> CREDENTIALS_OF_PROFILE = List.of(
            "role_arn",
            "web_identity_token_file",
            "sso_account_id",
            "sso_role_name",
            "login_session",
            "credential_process",
            "aws_access_key_id",
            "aws_secret_access_key");

    /** By the values of {@link #PROPERTIES}, which an application may change between jobs. */
    private static final Map<List<String>, Access.Source> KNOWN = new ConcurrentHashMap<>();

    private static final AwsCredentialsProvider NOBODY = AnonymousCredentialsProvider.create();

    static {
        BetweenJobs.add(KNOWN::clear); // the next job reads the profiles again, as in a fresh process
    }

    /** @param bucket empty for what all buckets have in common */
    static Access ofThisProcess(String bucket) {
        return KNOWN.computeIfAbsent(
                        PROPERTIES.stream()
                                .map(name -> System.getProperty(name, ""))
                                .toList(),
                        values -> new AwsConfiguration(System::getProperty, System::getenv, readProfiles()).buckets())
                .to(bucket);
    }

    /** Empty also if the settings are unusable, which need not stop a job that has its keys from elsewhere. */
    static Optional<String> regionOfThisProcess() {
        try {
            return ofThisProcess("").region();
        } catch (RondoException e) {
            return Optional.empty();
        }
    }

    Access.Source buckets() {
        Access common = new Access(endpoint(), region(), credentials());
        Map<String, Access> byBucket = new ConcurrentHashMap<>();
        return bucket -> byBucket.computeIfAbsent(
                bucket,
                name -> new Access(
                        common.endpoint(),
                        common.region(),
                        isPublic(name) ? NOBODY : common.credentials(),
                        options(name)));
    }

    private boolean isPublic(String bucket) {
        String value = option("no_sign_request", bucket).orElse("false");
        if (!value.matches("(?i)true|yes|false|no")) {
            throw badOption(bucket, "no_sign_request is not one of true, false");
        }
        return value.matches("(?i)true|yes");
    }

    private BucketOptions options(String bucket) {
        try {
            return BucketOptions.parse(name -> option(name, bucket).orElse(null));
        } catch (IllegalArgumentException e) {
            throw badOption(bucket, e.getMessage());
        }
    }

    private Optional<String> option(String name, String bucket) {
        String variable = "AWS_" + name.toUpperCase(Locale.ROOT);
        return first(
                environment.apply(
                        variable + "_" + bucket.toUpperCase(Locale.ROOT).replaceAll("\\W", "_")),
                environment.apply(variable),
                ofProfile("s3." + name));
    }

    private static RondoException badOption(String bucket, String fault) {
        return unusable("The option " + fault + (bucket.isEmpty() ? "" : ", for the bucket " + bucket)
                + ". Correct its variable, which is AWS_ and its name in capitals, or its line below s3 in the AWS"
                + " profile.");
    }

    private static ProfileFile readProfiles() {
        try {
            return ProfileFile.defaultProfileFile();
        } catch (RuntimeException e) { // its message may quote a key
            throw unusable("AWS's file of profiles or of credentials cannot be read. Check ~/.aws/config and"
                    + " ~/.aws/credentials, or the files that AWS_CONFIG_FILE and AWS_SHARED_CREDENTIALS_FILE name.");
        }
    }

    Optional<URI> endpoint() {
        requireProfile();
        return first(
                        properties.apply("aws.endpointUrlS3"),
                        properties.apply("aws.endpointUrl"),
                        environment.apply("AWS_ENDPOINT_URL_S3"),
                        environment.apply("AWS_ENDPOINT_URL"),
                        profiles.getSection("services", Objects.requireNonNullElse(ofProfile("services"), ""))
                                .flatMap(services -> services.property("s3.endpoint_url"))
                                .orElse(null),
                        ofProfile("endpoint_url"))
                .map(AwsConfiguration::url);
    }

    Optional<String> region() {
        return first(
                properties.apply("aws.region"),
                environment.apply("AWS_REGION"),
                environment.apply("AWS_DEFAULT_REGION"),
                ofProfile("region"));
    }

    /** The first source that is configured, and no other. The SDK's chain would go on after a failure. */
    AwsCredentialsProvider credentials() {
        if (isSet(properties.apply("aws.accessKeyId"))) {
            return new CredentialSource(
                    "The system property aws.accessKeyId",
                    "Set aws.secretAccessKey too.",
                    SystemPropertyCredentialsProvider::create);
        }
        if (isSet(environment.apply("AWS_ACCESS_KEY_ID"), environment.apply("AWS_SECRET_ACCESS_KEY"))) {
            return new CredentialSource(
                    "The environment",
                    "Set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or neither.",
                    EnvironmentVariableCredentialsProvider::create);
        }
        boolean assumesRole = isSet(ofProfile("role_arn"));
        boolean roleHasSource = isSet(
                ofProfile("source_profile"), ofProfile("credential_source"), ofProfile("web_identity_token_file"));
        if (!(assumesRole && roleHasSource)
                && isSet(
                        properties.apply("aws.webIdentityTokenFile"),
                        environment.apply("AWS_WEB_IDENTITY_TOKEN_FILE"))) {
            return new CredentialSource(
                    "The web identity",
                    "Check AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN.",
                    WebIdentityTokenFileCredentialsProvider::create);
        }
        if (CREDENTIALS_OF_PROFILE.stream().anyMatch(property -> isSet(ofProfile(property)))) {
            return new CredentialSource(
                    "The AWS profile " + profileName(),
                    "Sign in if it needs that, or see why with: aws sts get-caller-identity --profile "
                            + ShellWords.path(profileName()),
                    () -> {
                        if (assumesRole && !roleHasSource) { // the SDK would use the profile's key without the role
                            throw new IllegalStateException("a role without a source");
                        }
                        return ProfileCredentialsProvider.create(profileName()); // it follows changes of the files
                    });
        }
        if (isSet(
                properties.apply("aws.containerCredentialsPath"),
                properties.apply("aws.containerCredentialsFullUri"),
                environment.apply("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"),
                environment.apply("AWS_CONTAINER_CREDENTIALS_FULL_URI"))) {
            return new CredentialSource(
                    "The container's role",
                    "Check AWS_CONTAINER_CREDENTIALS_RELATIVE_URI or AWS_CONTAINER_CREDENTIALS_FULL_URI.",
                    ContainerCredentialsProvider::create);
        }
        Lazy<AwsCredentialsProvider> machine = new Lazy<>(() -> InstanceProfileCredentialsProvider.builder()
                .profileFile(profiles)
                .profileName(profileName())
                .build());
        return () -> machine.getValue().resolveCredentials();
    }

    private static boolean isSet(String... values) {
        return first(values).isPresent();
    }

    private String profileName() {
        return first(properties.apply("aws.profile"), environment.apply("AWS_PROFILE"))
                .orElse("default");
    }

    /** A misspelt profile must not send the job to Amazon with whatever other credentials there are. */
    private void requireProfile() {
        String name = profileName();
        if (!name.equals("default") && profiles.profile(name).isEmpty()) {
            throw unusable("There is no AWS profile " + name + ". Correct AWS_PROFILE, or add it to ~/.aws/config.");
        }
    }

    private String ofProfile(String property) {
        return profiles.profile(profileName())
                .flatMap(profile -> profile.property(property))
                .orElse(null);
    }

    private static Optional<String> first(String... values) {
        return Stream.of(values)
                .filter(value -> value != null && !value.isBlank())
                .map(String::strip)
                .findFirst();
    }

    /** The refusal lacks the text, which may hold a key. */
    private static URI url(String text) {
        return parse(text)
                .orElseThrow(() -> unusable(
                        "The endpoint for buckets is not a URL such as https://HOST or http://HOST:PORT. Correct"
                                + " AWS_ENDPOINT_URL, or endpoint_url in the AWS profile."));
    }

    static Optional<URI> parse(String endpoint) {
        try {
            return Optional.of(new URI(endpoint))
                    .filter(url ->
                            url.getHost() != null && url.getUserInfo() == null && endpoint.matches("(?i)https?://.*"));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static RondoException unusable(String message) {
        return RondoException.user("bucket-settings-unusable", message);
    }
}
