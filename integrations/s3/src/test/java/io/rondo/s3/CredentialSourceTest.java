package io.rondo.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.rondo.base.error.RondoException;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.profiles.ProfileFile;

/** The process runs in a container that has a role. All endpoints are a server on loopback. */
@Tag("slow")
class CredentialSourceTest {
    private static final String ROLE = """
            {"AccessKeyId": "container", "SecretAccessKey": "s", "Token": "t", "Expiration": "2999-01-01T00:00:00Z"}
            """;

    private final Map<String, String> formerProperties = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String url;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                asked.add(path);
                exchange.sendResponseHeaders(path.equals("/role") ? 200 : 403, 0);
                exchange.getResponseBody().write(ROLE.getBytes(UTF_8));
            }
        });
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
        set("aws.containerCredentialsFullUri", url + "/role");
        set("aws.endpointUrl", url);
        set("aws.region", "us-east-1");
        set("aws.disableEc2Metadata", "true");
        set("aws.ec2MetadataServiceEndpoint", url);
        set("aws.configFile", "/dev/null");
        set("aws.sharedCredentialsFile", "/dev/null");
        set("aws.loginCacheDirectory", directory.toString());
    }

    @AfterEach
    void stop() {
        server.stop(0);
        formerProperties.forEach((name, value) -> {
            if (value == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, value);
            }
        });
    }

    /** The SDK's providers read the real properties. */
    private void set(String name, String value) {
        String former = System.setProperty(name, value);
        if (!formerProperties.containsKey(name)) {
            formerProperties.put(name, former);
        }
    }

    /** @param lines of the profile, separated by semicolons */
    private Access accessWith(String profile, String lines) {
        environment.put("AWS_PROFILE", profile);
        set("aws.sharedCredentialsFile", write(profile, lines).toString());
        var configuration =
                new AwsConfiguration(System::getProperty, environment::get, ProfileFile.defaultProfileFile());
        return new Access(configuration.endpoint(), Optional.empty(), configuration.credentials());
    }

    private Path write(String profile, String lines) {
        return assertDoesNotThrow(() ->
                Files.writeString(directory.resolve("credentials"), "[" + profile + "]\n" + lines.replace("; ", "\n")));
    }

    private String keyWith(String profile, String lines) {
        return accessWith(profile, lines).key().accessKeyId();
    }

    private void assertEndsAt(String source, String profile, String lines) {
        RondoException refusal = assertThrows(RondoException.class, () -> keyWith(profile, lines));
        assertEquals("bucket-credentials-missing", refusal.code());
        assertTrue(refusal.getMessage().contains(source), refusal.getMessage());
        assertFalse(refusal.getMessage().contains("hush"), refusal.getMessage());
        assertFalse(asked.contains("/role"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "credential_process = false",
                "credential_process = echo hush",
                "aws_access_key_id = half",
                "aws_secret_access_key = hush",
                "role_arn = arn:aws:iam::1:role/r; source_profile = missing",
                "role_arn = arn:aws:iam::1:role/r; aws_access_key_id = own; aws_secret_access_key = hush",
                "sso_session = missing; sso_account_id = 1; sso_role_name = r",
                "login_session = ended"
            })
    void aProfileThatFailsEndsTheSearch(String lines) {
        assertEndsAt("profile sales", "sales", lines);
        assertEndsAt("profile default", "default", lines);
    }

    @Test
    void aProfileWithoutCredentialsLeavesThemToTheContainer() {
        assertEquals("container", keyWith("sales", "region = north"));
    }

    @Test
    void aProfileComesBeforeTheContainer() {
        assertEquals("own", keyWith("sales", "aws_access_key_id = own; aws_secret_access_key = s"));
    }

    @Test
    @Timeout(30)
    void aKeyThatIsRenewedInItsFileIsFollowed() throws Exception {
        Access access = accessWith("sales", "aws_access_key_id = first; aws_secret_access_key = s");
        assertEquals("first", access.key().accessKeyId());
        Path file = write("sales", "aws_access_key_id = second; aws_secret_access_key = s");
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(60)));
        Conditions.until(
                "the SDK, which looks once a second, has the second key",
                () -> access.key().accessKeyId().equals("second"));
    }

    @Test
    void halfAKeyEndsTheSearch() {
        environment.put("AWS_ACCESS_KEY_ID", "half");
        assertEndsAt("AWS_SECRET_ACCESS_KEY", "default", "");
        set("aws.accessKeyId", "half");
        assertEndsAt("aws.secretAccessKey", "default", "");
    }

    @Test
    void aWebIdentityThatIsRefusedEndsTheSearch() throws IOException {
        set("aws.roleArn", "arn:aws:iam::1:role/r");
        set(
                "aws.webIdentityTokenFile",
                Files.writeString(directory.resolve("token"), "hush").toString());
        assertEndsAt("web identity", "default", "");
        assertEquals(List.of("/"), asked);
        assertEndsAt("profile sales", "sales", "role_arn = arn:aws:iam::1:role/other; source_profile = missing");
    }

    @Test
    void aContainerThatRefusesEndsTheSearch() {
        set("aws.containerCredentialsFullUri", url + "/refused");
        assertEndsAt("container's role", "default", "");
    }

    @Test
    void aSessionOfAwsLoginIsUsed() throws Exception {
        String name =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest("ann".getBytes(UTF_8)));
        Files.writeString(directory.resolve(name + ".json"), """
                {"accessToken": {"accessKeyId": "login", "secretAccessKey": "s", "sessionToken": "t", "accountId": "1",
                                 "expiresAt": "2999-01-01T00:00:00Z"},
                 "clientId": "c", "dpopKey": "d", "refreshToken": "r", "tokenType": "aws_sigv4"}
                """);
        assertEquals("login", keyWith("sales", "login_session = ann"));
    }
}
