package io.rondo.s3;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/** Servers quote an ETag in headers, but not always in listings. Rondo keeps it without quotes. */
final class ETags {
    private ETags() {}

    static String bare(String tag) {
        return tag == null ? "" : tag.replace("\"", "");
    }

    static String quoted(String identity) {
        return '"' + identity + '"';
    }

    /** The ETag that a completed upload usually has: the MD5 of its parts' MD5s, and their number. */
    static String ofParts(List<String> parts) {
        MessageDigest digest = PartBuffer.newDigest();
        for (String part : parts) {
            digest.update(
                    part.matches("\\p{XDigit}{32}")
                            ? HexFormat.of().parseHex(part)
                            : part.getBytes(StandardCharsets.UTF_8));
        }
        return HexFormat.of().formatHex(digest.digest()) + "-" + parts.size();
    }
}
