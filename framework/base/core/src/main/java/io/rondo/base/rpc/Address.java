package io.rondo.base.rpc;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The host and port of a daemon. The host {@code local} means an endpoint inside this process. An IPv6 address is
 * {@link #canonical} in {@code host}, and stands in brackets in the text. */
public record Address(String host, int port) {
    public static final String IN_PROCESS = "local";

    public Address {
        if (host.isBlank() || port < 0 || port > 65_535) {
            throw new IllegalArgumentException("not an address: " + host + ":" + port);
        }
        host = canonical(host);
    }

    /** Parses {@code host:port}. */
    public static Address parse(String text) {
        int colon = text.lastIndexOf(':');
        try {
            String host = text.substring(0, colon);
            if (host.indexOf(':') >= 0 && !isIpv6(host)) {
                throw new IllegalArgumentException("not an IPv6 address: " + host);
            }
            return new Address(host, Integer.parseInt(text.substring(colon + 1)));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("not an address of the form host:port: " + text, e);
        }
    }

    /** Whether both have the same port, and names of the same host. Names are looked up. */
    public boolean isSameAs(Address other) {
        try {
            return equals(other)
                    || (port == other.port
                            && Arrays.asList(InetAddress.getAllByName(host))
                                    .contains(InetAddress.getByName(other.host)));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Whether a name or address means loopback. Nothing is looked up, so other names of this machine do not count. */
    public static boolean isLoopback(String host) {
        return host.equals("localhost")
                || host.matches("127(\\.\\d{1,3}){3}")
                || canonical(host).equals("::1");
    }

    /** Whether a server that binds to this listens on all addresses of its host. */
    public static boolean isWildcard(String host) {
        return host.equals("0.0.0.0") || canonical(host).equals("::");
    }

    /** Whether a text is an IPv6 address, with or without brackets. */
    public static boolean isIpv6(String host) {
        return ipv6(host).isPresent();
    }

    /** An IPv6 address in its short form (RFC 5952), without brackets. Any other text stays as it is. */
    public static String canonical(String host) {
        if (host.indexOf(':') < 0) {
            return host;
        }
        return ipv6(host).map(Address::shortened).orElse(host);
    }

    private static Optional<InetAddress> ipv6(String host) {
        try { // what stands in brackets is never looked up
            return Optional.of(InetAddress.getByName(host.startsWith("[") ? host : "[" + host + "]"));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static String shortened(InetAddress address) {
        String full = address.getHostAddress();
        for (int zeros = 8; zeros > 1; zeros--) {
            Matcher run =
                    Pattern.compile("(^|:)0(:0){" + (zeros - 1) + "}(:|$)").matcher(full);
            if (run.find()) {
                return run.replaceFirst("::");
            }
        }
        return full;
    }

    /** The host as it stands before a port. */
    public String bracketedHost() {
        return host.indexOf(':') < 0 ? host : "[" + host + "]";
    }

    /** Written out, since the JVM takes milliseconds to link those of a record, and every start needs these. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Address that && host.equals(that.host) && port == that.port;
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    @Override
    public String toString() {
        return bracketedHost() + ":" + port;
    }
}
