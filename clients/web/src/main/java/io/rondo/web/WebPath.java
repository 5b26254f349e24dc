package io.rondo.web;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Paths in URLs: each name is percent-encoded by itself and decoded once. */
final class WebPath {

    private WebPath() {}

    /** The decoded names of a path. Refuses names that the store does not allow. */
    static List<String> names(String raw) {
        List<String> names = new ArrayList<>();
        for (String part : raw.split("/")) {
            if (!part.isEmpty()) {
                names.add(name(part));
            }
        }
        return names;
    }

    private static String name(String encoded) {
        String name = decode(encoded);
        if (name.equals(".") || name.equals("..") || name.contains("/")) {
            throw HttpError.badRequest("A path must not contain the name " + name + ".");
        }
        if (name.chars().anyMatch(c -> c == 0)) {
            throw HttpError.badRequest("A path must not contain a zero byte.");
        }
        return name;
    }

    /** Decodes a value of a query, in which a plus sign stands for a space. */
    static String decodeQuery(String encoded) {
        return decode(encoded.replace('+', ' '));
    }

    /** Decodes percent-encoding once. Refuses bytes that are not UTF-8. */
    static String decode(String encoded) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        // The server gives a byte that the client did not encode as one character.
        boolean ofBytes = encoded.chars().allMatch(c -> c <= 0xFF);
        byte[] raw = encoded.getBytes(ofBytes ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
        for (int i = 0; i < raw.length; i++) {
            if (raw[i] == '%') {
                int high = i + 2 < raw.length ? Character.digit(raw[i + 1], 16) : -1;
                int low = i + 2 < raw.length ? Character.digit(raw[i + 2], 16) : -1;
                if (high < 0 || low < 0) {
                    throw HttpError.badRequest("A % in a URL must be followed by two hexadecimal digits.");
                }
                bytes.write(high << 4 | low);
                i += 2;
            } else {
                bytes.write(raw[i]);
            }
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.toByteArray()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw HttpError.badRequest("The names in a URL must be UTF-8.");
        }
    }
}
