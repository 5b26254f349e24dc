package io.rondo.s3;

import io.rondo.base.error.RondoException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a request's proxy by its scheme, as AWS's own command does. The SDK reads only the settings for http. */
record Proxies(UnaryOperator<String> properties, UnaryOperator<String> environment) {
    static final Proxies OF_THIS_PROCESS = new Proxies(System::getProperty, System::getenv);

    /** The user and the password may be null. */
    record Proxy(URI address, String user, String password) {
        @Override
        public String toString() {
            return address.toString();
        }
    }

    /** @param port negative for the scheme's own */
    Optional<Proxy> to(String scheme, String host, int port) {
        String name = scheme.toLowerCase(Locale.ROOT);
        if (isExempt(host, portOr(port, name))) {
            return Optional.empty();
        }
        return ofProperties(name).or(() -> ofVariable(name + "_proxy")).or(() -> ofProperties("http"));
    }

    private boolean isExempt(String host, int port) {
        return entries(property("http.nonProxyHosts"), "\\|").anyMatch(entry -> matches(entry, host))
                || entries(variable("no_proxy"), "[,\\s]+")
                        .map(entry -> entry.replaceFirst("^\\.", "").replaceFirst(":" + port + "$", ""))
                        .anyMatch(entry -> matches(entry, host)
                                || matches("*." + entry, host)
                                || matches("[" + entry + "]", host));
    }

    private static Stream<String> entries(Optional<String> list, String separator) {
        return list.stream().flatMap(Pattern.compile(separator)::splitAsStream).map(String::strip);
    }

    private static boolean matches(String wildcards, String host) {
        return host.matches("(?i)" + Pattern.quote(wildcards).replace("*", "\\E.*\\Q"));
    }

    private Optional<Proxy> ofProperties(String scheme) {
        String name = scheme + ".proxy";
        return property(name + "Host").map(host -> {
            String port = property(name + "Port").map(number -> ":" + number).orElse("");
            return new Proxy(
                    address(url(host + port, name + "Host")),
                    property(name + "User").orElse(null),
                    property(name + "Password").orElse(null));
        });
    }

    private Optional<Proxy> ofVariable(String name) {
        return variable(name).map(text -> {
            URI url = url(text, name.toUpperCase(Locale.ROOT));
            String[] login = url.getUserInfo() == null
                    ? new String[0]
                    : url.getUserInfo().split(":", 2);
            return new Proxy(address(url), login.length > 0 ? login[0] : null, login.length > 1 ? login[1] : null);
        });
    }

    /** The refusal lacks the text, which may hold a password. */
    private static URI url(String text, String setting) {
        try {
            URI url = new URI(text.contains("://") ? text : "http://" + text);
            if (url.getHost() != null && url.getScheme().matches("https?")) {
                return url;
            }
        } catch (URISyntaxException e) {
            // It is refused below.
        }
        throw RondoException.user(
                "bucket-settings-unusable",
                "The proxy for buckets is not a URL such as http://HOST:PORT. Correct " + setting + ".");
    }

    private static URI address(URI url) {
        return URI.create(url.getScheme() + "://" + url.getHost() + ":" + portOr(url.getPort(), url.getScheme()));
    }

    private static int portOr(int port, String scheme) {
        return port >= 0 ? port : scheme.equals("https") ? 443 : 80;
    }

    private Optional<String> property(String name) {
        return given(properties.apply(name));
    }

    private Optional<String> variable(String name) {
        return given(environment.apply(name)).or(() -> given(environment.apply(name.toUpperCase(Locale.ROOT))));
    }

    private static Optional<String> given(String value) {
        return Optional.ofNullable(value).map(String::strip).filter(text -> !text.isEmpty());
    }
}
