package io.rondo.coordination.zookeeper;

import io.rondo.base.error.RondoException;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * Why no server of an ensemble grants a session. ZooKeeper's client only tries again.
 *
 * @param allRefuse whether the certificates fit at no server, so that waiting is of no use
 */
record EnsembleProbe(String text, boolean allRefuse) {
    private static final int CONNECT_MILLIS = 2_000;

    static EnsembleProbe of(String connectString, Optional<Bundle> bundle) {
        List<String> findings = new ArrayList<>();
        int refusals = 0;
        for (InetSocketAddress given : new ConnectStringParser(connectString).getServerAddresses()) {
            Address server = new Address(given.getHostString(), given.getPort());
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.connect(new InetSocketAddress(server.host(), server.port()), CONNECT_MILLIS);
            } catch (UnknownHostException e) {
                findings.add("The name " + server.host() + " is not known.");
                continue;
            } catch (IOException e) {
                findings.add(server + " cannot be reached: " + e.getMessage() + ".");
                continue;
            }
            Optional<String> refusal = refusal(server, bundle);
            refusals += refusal.isPresent() ? 1 : 0;
            findings.add(refusal.orElse(server + " listens, but has granted no session."));
        }
        boolean allRefuse = refusals == findings.size();
        if (!allRefuse) {
            findings.add("An ensemble serves only while most of its servers run.");
        }
        return new EnsembleProbe(findings.stream().distinct().collect(Collectors.joining(" ")), allRefuse);
    }

    private static Optional<String> refusal(Address server, Optional<Bundle> bundle) {
        if (bundle.isEmpty()) {
            return Optional.of(server)
                    .filter(Tls::isSpokenAt)
                    .map(any -> "ZooKeeper at " + server
                            + " requires a certificate, and there is no zookeeper.pem in rondo.secrets."
                            + " bin/secrets daemon makes one.");
        }
        try {
            return Tls.refusalAt(server, Certificates.load(bundle.get()).current())
                    .map(RondoException::getMessage);
        } catch (RondoException e) { // such as an expired certificate
            return Optional.of(e.getMessage());
        }
    }
}
