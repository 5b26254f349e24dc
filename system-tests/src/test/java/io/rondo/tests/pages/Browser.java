package io.rondo.tests.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rondo.base.net.ReservedPorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A headless Chromium, driven through chromedriver by the W3C's WebDriver protocol.
 *
 * <p>The tests need only a few commands, whereas Selenium or Playwright would add native programs for all platforms to
 * the build.
 */
final class Browser implements AutoCloseable {
    static final String ENTER = "\uE007";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_MILLIS = 90_000;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private String session;

    /** Skips the test if Chromium is not installed, unless {@code RONDO_NEEDS_CHROMIUM} is set. */
    Browser() throws Exception {
        List<String> flags = new ArrayList<>(List.of(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-component-update",
                "--disable-dev-shm-usage",
                "--hide-scrollbars"));
        if (System.getProperty("user.name").equals("root")) {
            flags.add("--no-sandbox"); // Chromium does not start as root otherwise
        }
        Map<String, Object> wanted = Map.of(
                "goog:chromeOptions",
                Map.of("binary", program("chromium"), "args", flags),
                "timeouts",
                Map.of("implicit", TIMEOUT_MILLIS));
        driver = new ProcessBuilder(program("chromedriver"), "--port=" + ReservedPorts.next())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            String started = driver.inputReader()
                    .lines()
                    .filter(line -> line.contains("successfully"))
                    .findFirst()
                    .orElseThrow();
            session = "http://127.0.0.1:" + started.replaceAll("\\D", "") + "/session";
            session += "/"
                    + post("", Map.of("capabilities", Map.of("alwaysMatch", wanted)))
                            .get("sessionId")
                            .asText();
        } catch (Exception | AssertionError e) {
            driver.destroy();
            throw e;
        }
    }

    private static String program(String name) {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
        String advice = name + " is not installed: apt-get install chromium chromium-driver";
        Assumptions.assumeTrue(found.isPresent() || System.getenv("RONDO_NEEDS_CHROMIUM") != null, advice);
        return found.orElseThrow(() -> new AssertionError(advice)).toString();
    }

    void open(String url) throws IOException {
        post("/url", Map.of("url", url));
    }

    /** Waits for an element, by a CSS selector or by an XPath that begins with a slash. */
    JsonNode await(String selector) throws IOException {
        return post(
                "/element", Map.of("using", selector.startsWith("/") ? "xpath" : "css selector", "value", selector));
    }

    String text(String selector) throws IOException {
        return evaluate("arguments[0].textContent", await(selector)).asText();
    }

    int count(String selector) throws IOException {
        return evaluate("document.querySelectorAll(arguments[0]).length", selector)
                .asInt();
    }

    void click(String selector) throws IOException {
        post("/element/" + await(selector).elements().next().asText() + "/click", Map.of());
    }

    void type(String keys) throws IOException {
        List<?> strokes = keys.chars()
                .mapToObj(Character::toString)
                .flatMap(key -> Stream.of("keyDown", "keyUp").map(type -> Map.of("type", type, "value", key)))
                .toList();
        post("/actions", Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", strokes))));
    }

    JsonNode evaluate(String expression, Object... arguments) throws IOException {
        return post("/execute/sync", Map.of("script", "return " + expression, "args", List.of(arguments)));
    }

    /** @param scheme {@code light} or {@code dark} */
    void screen(int width, int height, String scheme) throws IOException {
        devTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        devTools(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    byte[] screenshot() throws IOException {
        return Base64.getDecoder()
                .decode(devTools("Page.captureScreenshot", Map.of()).get("data").asText());
    }

    /** The console's warnings and errors since the last call, among them violations of the page's policy. */
    List<String> complaints() throws IOException {
        return post("/se/log", Map.of("type", "browser")).findValuesAsText("message");
    }

    private JsonNode devTools(String command, Map<String, ?> parameters) throws IOException {
        return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    private JsonNode post(String path, Map<String, ?> body) throws IOException {
        return send(HttpRequest.newBuilder(URI.create(session + path))
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))));
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException {
        HttpResponse<String> reply = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertEquals(200, reply.statusCode(), reply::body);
        return JSON.readTree(reply.body()).get("value");
    }

    @Override
    public void close() throws IOException {
        try {
            send(HttpRequest.newBuilder(URI.create(session)).DELETE());
        } finally {
            driver.destroy();
        }
    }
}
