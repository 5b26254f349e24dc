package io.rondo.base.rpc;

/** The host and port of a daemon. The host {@code local} means an endpoint inside this process. */
public record Address(String host, int port) {
    public static final String IN_PROCESS = "local";

    public Address {
        if (host.isBlank() || port < 0 || port > 65_535) {
            throw new IllegalArgumentException("not an address: " + host + ":" + port);
        }
    }

    /** Parses {@code host:port}. */
    public static Address parse(String text) {
        int colon = text.lastIndexOf(':');
        try {
            return new Address(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("not an address of the form host:port: " + text, e);
        }
    }

    /** Whether a name or address means loopback. Nothing is looked up, so other names of this machine do not count. */
    public static boolean isLoopback(String host) {
        return host.equals("localhost") || host.matches("127(\\.\\d{1,3}){3}") || host.equals("::1");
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
        return host + ":" + port;
    }
}
