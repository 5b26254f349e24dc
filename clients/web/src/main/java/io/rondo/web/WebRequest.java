package io.rondo.web;

import io.rondo.base.net.HttpListener;
import io.rondo.base.rpc.Address;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The parts of a request. Malformed and ambiguous ones are refused with an {@link HttpError}. */
record WebRequest(HttpListener.Request sent, URI uri) {
    static WebRequest of(HttpListener.Request sent) {
        try {
            return new WebRequest(sent, new URI(sent.target()));
        } catch (URISyntaxException e) {
            throw HttpError.badRequest("The request's target is no URI.");
        }
    }

    /** Still encoded. */
    String path() {
        return Objects.requireNonNullElse(uri.getRawPath(), "");
    }

    /** The whole URL, as the caller knows it. Its host is safe after {@link #requireHost}. */
    String url(String scheme) {
        return scheme + "://" + header("Host") + path() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    }

    /** The parameters, with names in lower case: WebHDFS does not tell them apart by case. */
    Map<String, String> query() {
        Map<String, String> query = new HashMap<>();
        String raw = uri.getRawQuery();
        for (String pair : raw == null ? new String[0] : raw.split("&")) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                String name = pair.substring(0, equals);
                if (query.put(name.toLowerCase(Locale.ROOT), WebPath.decodeQuery(pair.substring(equals + 1))) != null) {
                    throw HttpError.badRequest("The parameter " + name + " is given twice.");
                }
            }
        }
        return query;
    }

    /** Returns null if the header is missing. */
    String header(String name) {
        List<String> values = sent.headers().get(name.toLowerCase(Locale.ROOT));
        if (values != null && values.size() > 1) {
            throw HttpError.badRequest("The header " + name + " is given twice.");
        }
        return values == null ? null : values.get(0);
    }

    /** A page of another site must not get in with a name that it directs here. */
    void requireHost(List<String> names) {
        String host = header("Host");
        boolean usualPort = sent.port() == 80 || sent.port() == 443;
        if (names.stream()
                .map(name -> new Address(name, sent.port()))
                .noneMatch(name -> name.toString().equalsIgnoreCase(host)
                        || (usualPort && name.bracketedHost().equalsIgnoreCase(host)))) {
            throw new HttpError(421, "SecurityException", "This server is not called by that name.");
        }
    }

    /**
     * The token of {@code Bearer}, the password of {@code Basic}, or else WebHDFS's {@code delegation}; empty if there
     * is none.
     */
    String token(boolean webHdfs) {
        String authorization = header("Authorization");
        if (authorization == null) {
            return webHdfs ? query().getOrDefault("delegation", "") : "";
        }
        String[] words = authorization.strip().split(" +");
        if (words.length == 2 && words[0].equalsIgnoreCase("Basic")) {
            try {
                String pair = new String(Base64.getDecoder().decode(words[1]), StandardCharsets.UTF_8);
                return pair.substring(pair.indexOf(':') + 1);
            } catch (IllegalArgumentException e) {
                return ""; // not base64
            }
        }
        return words.length == 2 && words[0].equalsIgnoreCase("Bearer") ? words[1] : "";
    }
}
