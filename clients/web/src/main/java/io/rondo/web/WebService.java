package io.rondo.web;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.AccessControl;
import io.rondo.base.security.Secrets;
import io.rondo.base.time.Clock;
import io.rondo.command.AnnouncedHost;
import io.rondo.dfs.client.AddressProbe;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.client.SettingsAnnouncer;
import io.rondo.dfs.protocol.UserIdentity;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.web.pages.ClusterClients;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A web server with its connections to a cluster, as {@code bin/web} and {@code bin/minicluster} run it. */
public final class WebService {
    /** A visitor would rather learn of an outage than wait for its end. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final RemoteStore remote;
    private final StoreHealth health;
    private final String token;
    private final WebServer server;

    /**
     * Starts the server.
     *
     * @param settings name the cluster and the credentials
     * @param closer takes all that must be closed, also if the start fails
     */
    public WebService(Address bind, Settings settings, Closer closer) {
        PeerRole role = Secrets.named(settings).filter(Secrets::hasBundle).isPresent() ? PeerRole.WEB : PeerRole.CLIENT;
        remote = closer.add(RemoteStore.open(role, settings.text(SettingKey.CLUSTER), settings));
        if (role == PeerRole.CLIENT) {
            remote.mustAnswer(); // only without certificates: an installed server may start before the masters
        }
        health = closer.add(new StoreHealth(remote));
        String host = AnnouncedHost.of(settings, remote.secrets().certificates(role));
        if (remote.secrets().hasBundle()) {
            token = "";
            AccessControl access = closer.add(AccessControl.of(PeerRole.WEB, remote.secrets(), settings));
            server = closer.add(new WebServer(
                    bind,
                    host,
                    access.certificates(),
                    new CertifiedVisitors(access, this::clientsOf, Clock.SYSTEM),
                    health::isGood));
        } else {
            token = remote.secrets().readToken();
            ClusterClients own = new ClusterClients(
                    remote.store(),
                    JobClient.connect(remote.addresses(), remote.rpc()),
                    new NamespaceClient(remote.addresses(), remote.rpc(), TIMEOUT));
            server = closer.add(WebServer.start(bind, host, token, own, health::isGood));
        }
        closer.add(new SettingsAnnouncer(
                PeerRole.WEB,
                server.address().toString(),
                settings,
                remote.rpc(),
                remote::addresses,
                new AddressProbe(role, remote.secrets(), remote.rpc(), settings)));
    }

    private ClusterClients clientsOf(String person) {
        UserIdentity user = new UserIdentity(person, List.of());
        return new ClusterClients(
                remote.storeOf(user),
                JobClient.forVisitor(remote.addresses(), remote.rpc(), person),
                new NamespaceClient(remote::addresses, remote.rpc(), TIMEOUT, user));
    }

    Address address() {
        return server.address();
    }

    /** What visitors must show; empty if they show certificates. */
    String token() {
        return token;
    }

    String url() {
        return (remote.secrets().hasBundle() ? "https://" : "http://") + address() + "/";
    }

    /** The address with the token as its password, if there is one. Whoever knows it can read all jobs and files. */
    public String urlWithToken() {
        return token.isEmpty() ? url() : "http://rondo:" + token + "@" + address() + "/";
    }

    /** The parts that tell its metrics and health. */
    public List<Monitored> monitored() {
        return Stream.concat(Stream.of(health), remote.rpc().monitored().stream())
                .toList();
    }
}
