package io.rondo.testing.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs requests with the made-up keys of {@link ObjectServer}, by Amazon's Signature Version 4. */
final class Signer {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private Signer() {}

    static String target(String path, Map<String, String> query) {
        return encodePath(path) + (query.isEmpty() ? "" : "?" + encodeQuery(query));
    }

    static Request sign(String method, String target, Map<String, String> given, byte[] body) {
        return sign("s3", method, target, given, body);
    }

    static Request sign(String service, String method, String target, Map<String, String> given, byte[] body) {
        Request unsigned = new Request(method, target, given, body);
        String time = TIME.format(Instant.now());
        String bodyHash = hash(body);
        SortedMap<String, String> headers = Http.copy(given);
        headers.putAll(
                Map.of("Content-Length", "" + body.length, "x-amz-date", time, "x-amz-content-sha256", bodyHash));

        SortedMap<String, String> signed = new TreeMap<>();
        headers.forEach((name, value) -> signed.put(name.toLowerCase(Locale.ROOT), value));
        signed.keySet().removeIf(name -> !name.equals("host") && !name.startsWith("x-amz-"));
        String names = String.join(";", signed.keySet());
        String lines = signed.entrySet().stream()
                .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                .collect(joining());
        String canonical = String.join(
                "\n", method, encodePath(unsigned.path()), encodeQuery(unsigned.query()), lines, names, bodyHash);

        List<String> scopeParts = List.of(time.substring(0, 8), ObjectServer.REGION, service, "aws4_request");
        byte[] key = ("AWS4" + ObjectServer.SECRET_KEY).getBytes(UTF_8);
        for (String part : scopeParts) {
            key = mac(key, part);
        }
        String scope = String.join("/", scopeParts);
        byte[] signature = mac(key, String.join("\n", ALGORITHM, time, scope, hash(canonical.getBytes(UTF_8))));
        headers.put(
                "Authorization",
                ALGORITHM + " Credential=" + ObjectServer.ACCESS_KEY + "/" + scope + ", SignedHeaders=" + names
                        + ", Signature=" + HexFormat.of().formatHex(signature));
        return new Request(method, target, headers, body);
    }

    private static String encodePath(String path) {
        return encode(path).replace("%2F", "/");
    }

    static String encodeQuery(Map<String, String> query) {
        return new TreeMap<>(query)
                .entrySet().stream()
                        .map(parameter -> parameter.getKey() + "=" + encode(parameter.getValue()))
                        .collect(joining("&"));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static String hash(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] mac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
