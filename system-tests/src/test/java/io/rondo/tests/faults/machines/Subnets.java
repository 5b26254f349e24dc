package io.rondo.tests.faults.machines;

import io.rondo.base.net.ReservedPorts;
import java.io.IOException;
import java.net.NetworkInterface;

/** Shares 198.18.0.0/15, which is reserved for network tests (RFC 2544), among the processes of this machine. */
final class Subnets {
    private static final int COUNT = 512;

    /** A process holds a subnet by a port from here on, so the hold ends with the process. */
    private static final int FIRST_PORT = 11_400;

    private Subnets() {}

    /** Returns the next free subnet from this number on, as the beginning of its addresses: {@code 198.18.7.} */
    static String reserve(long from) {
        for (int i = 0; i < COUNT; i++) {
            int number = (int) ((from + i) % COUNT);
            String subnet = "198." + (18 + number / 256) + "." + number % 256 + ".";
            try {
                ReservedPorts.reserve(FIRST_PORT + number);
                if (!hasInterface(subnet)) {
                    return subnet;
                }
            } catch (IOException taken) {
                // The next one may be free.
            }
        }
        throw new IllegalStateException("All subnets of 198.18.0.0/15 are taken.");
    }

    /** A process that was killed leaves its interface behind. */
    private static boolean hasInterface(String subnet) throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .anyMatch(address -> address.getHostAddress().startsWith(subnet));
    }
}
