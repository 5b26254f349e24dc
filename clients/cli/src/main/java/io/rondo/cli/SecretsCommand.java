package io.rondo.cli;

import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.UserHome;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.RevocationExchange;
import io.rondo.base.security.Secrets;
import io.rondo.base.text.JsonObject;
import io.rondo.command.Actions;
import io.rondo.command.Command.UsageException;
import io.rondo.command.DaemonCommand;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.command.SettingOptions;
import io.rondo.dfs.client.RemoteStore;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/secrets}: makes, lists, renews and revokes the certificates of a cluster. */
final class SecretsCommand extends ClusterCommand {
    private static final String ZOOKEEPER = "zookeeper";
    private static final String DAEMON_ROLES = "zookeeper,storage,master,worker,web";
    private static final int MAX_DAYS = 3_650;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String ROW = "%-24s %-12s %-11s %s";

    private static final Actions<Handler> ACTIONS = new Actions<Handler>()
            .plus("init", "makes the authority of a cluster", (line, arguments) -> init(directory(line)))
            .plus(
                    "daemon HOST[,ALIAS…]",
                    "makes the bundle for the daemons of a host",
                    opened((authority, line, arguments) -> add(
                            authority,
                            host(arguments.get(0), line.getOptionValue("roles", DAEMON_ROLES)),
                            lifetime(line))))
            .plus(
                    "pool NAME",
                    "makes one bundle for workers on any host",
                    opened((authority, line, arguments) ->
                            add(authority, Holder.pool(arguments.get(0)), lifetime(line))))
            .plus(
                    "user NAME",
                    "makes the bundle for a user",
                    opened((authority, line, arguments) ->
                            add(authority, Holder.person(arguments.get(0)), lifetime(line))))
            .plus(
                    "list",
                    "shows all bundles; exit code 1 if one expires within 30 days",
                    opened((authority, line, arguments) -> list(authority)))
            .plus(
                    "renew [NAME]",
                    "makes one bundle or all of them anew",
                    opened((authority, line, arguments) ->
                            renew(authority, namedOrAll(authority, arguments), lifetime(line))))
            .plus(
                    "revoke NAME",
                    "revokes all certificates of a user, host or pool, and tells the cluster",
                    opened((authority, line, arguments) ->
                            revoke(authority, Address.canonical(arguments.get(0)), cluster(line))))
            .plus(
                    "replace cluster",
                    "takes the next of three steps that replace the cluster's authority",
                    opened((authority, line, arguments) -> replace(authority, false, lifetime(line))))
            .plus(
                    "replace zookeeper",
                    "takes the next of three steps that replace ZooKeeper's authority",
                    opened((authority, line, arguments) -> replace(authority, true, lifetime(line))));

    private interface Handler {
        Printout run(CommandLine line, List<String> arguments) throws GeneralSecurityException, IOException;
    }

    private interface AuthorityHandler {
        Printout run(Authority authority, CommandLine line, List<String> arguments)
                throws GeneralSecurityException, IOException;
    }

    SecretsCommand() {
        super(
                "secrets",
                ACTIONS,
                "Makes the certificates of a cluster on several machines; see docs/operate/security.md.");
    }

    public static void main(String[] args) {
        new SecretsCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options()
                .addOption(option("authority", "DIR", "the authority's directory (~/.rondo/authority)"))
                .addOption(option("roles", "ROLES", "with daemon: what runs on the host (" + DAEMON_ROLES + ")"))
                .addOption(option(
                        "days",
                        "N",
                        "how long new certificates are valid (" + Authority.DEFAULT_LIFETIME.toDays() + ")"));
    }

    @Override
    protected ExitCode run(CommandLine line) {
        Actions.Call<Handler> call = ACTIONS.parse(line.getArgList());
        if (line.hasOption("roles") && !line.getArgList().get(0).equals("daemon")) {
            throw new UsageException("--roles goes with daemon only.", null);
        }
        try {
            return print(call.handler().run(line, call.arguments()));
        } catch (GeneralSecurityException | IOException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "bad-authority",
                    "The authority in " + directory(line) + " cannot be used: " + e,
                    e);
        }
    }

    private static Handler opened(AuthorityHandler handler) {
        return (line, arguments) -> {
            try (Authority authority = Authority.open(directory(line))) {
                return handler.run(authority, line, arguments);
            }
        };
    }

    private static Path directory(CommandLine line) {
        return line.hasOption("authority")
                ? DaemonCommand.directory(line, "authority")
                : UserHome.directory().resolve("authority");
    }

    private static Duration lifetime(CommandLine line) {
        return Duration.ofDays(number(line, "days", (int) Authority.DEFAULT_LIFETIME.toDays(), 1, MAX_DAYS));
    }

    private static String cluster(CommandLine line) {
        return line.getOptionValue(
                "cluster", SettingOptions.with(SettingOptions.given(line)).text(SettingKey.CLUSTER));
    }

    private static Printout init(Path directory) throws GeneralSecurityException, IOException {
        Authority.create(directory);
        return Printout.done(
                "The authority is in " + directory
                        + ". Back it up, and keep it off the cluster's machines.\nNext: bin/secrets"
                        + " daemon HOST for each machine, bin/secrets user NAME for each person.",
                new JsonObject().with("authority", directory.toString()));
    }

    private static List<Holder> namedOrAll(Authority authority, List<String> name)
            throws GeneralSecurityException, IOException {
        return name.isEmpty() ? holders(authority).toList() : List.of(authority.holder(Address.canonical(name.get(0))));
    }

    private static Stream<Holder> holders(Authority authority) throws GeneralSecurityException, IOException {
        return authority.bundles().stream().map(Authority.Issued::holder);
    }

    private static Holder host(String names, String roleNames) {
        List<String> given = List.of(roleNames.split(",", -1));
        if (!List.of(DAEMON_ROLES.split(",")).containsAll(given)) {
            throw new UsageException("--roles takes some of " + DAEMON_ROLES + ", not " + roleNames + ".", null);
        }
        Set<PeerRole> roles = Stream.of(PeerRole.values())
                .filter(role -> given.contains(role.label()))
                .collect(Collectors.toSet());
        return Holder.host(
                List.of(names.split(",", -1)),
                roles,
                given.contains(ZOOKEEPER) || roles.contains(PeerRole.MASTER) || roles.contains(PeerRole.STORAGE));
    }

    private static Printout add(Authority authority, Holder holder, Duration lifetime)
            throws GeneralSecurityException, IOException {
        if (holders(authority).anyMatch(known -> known.name().equals(holder.name()))) {
            throw RondoException.user(
                    "holder-exists",
                    holder.name() + " has a bundle already: " + authority.bundle(holder.name())
                            + ". Renew it, or revoke it before you make another.");
        }
        return renew(authority, List.of(holder), lifetime);
    }

    private static Printout renew(Authority authority, List<Holder> holders, Duration lifetime)
            throws GeneralSecurityException, IOException {
        Map<String, String> bundles = new LinkedHashMap<>();
        for (Holder holder : holders) {
            bundles.put(holder.name(), authority.renew(holder, lifetime).toString());
        }
        System.err.println("Valid until " + LocalDate.now(ZoneOffset.UTC).plusDays(lifetime.toDays())
                + ". Copy each directory to its holder, who names it with rondo.secrets. Running "
                + "daemons notice new files by themselves.");
        return Printout.done(String.join("\n", bundles.values()), new JsonObject().with("bundles", bundles));
    }

    private static Printout list(Authority authority) throws GeneralSecurityException, IOException {
        List<Row> rows = new ArrayList<>();
        Instant now = Instant.now();
        boolean anyDue = false;
        for (Authority.Issued issued : authority.bundles()) {
            boolean due = now.plus(Certificates.EXPIRY_WARNING).isAfter(issued.expiry());
            anyDue |= due;
            List<String> roles = new ArrayList<>(
                    issued.holder().roles().stream().map(PeerRole::label).toList());
            if (issued.holder().zooKeeper()) {
                roles.add(ZOOKEEPER);
            }
            if (issued.holder().isPool()) {
                roles.add("pool");
            }
            rows.add(new Row(
                    issued.holder().name(),
                    now.isAfter(issued.expiry()) ? "expired" : due ? "expires-soon" : "valid",
                    issued.expiry(),
                    roles));
        }
        for (X509Certificate revoked : authority.revoked()) {
            Principal holder = Principal.of(revoked.getSubjectX500Principal());
            rows.add(new Row(
                    holder.name(),
                    "revoked",
                    revoked.getNotAfter().toInstant(),
                    List.of(holder.role().label())));
        }
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT, ROW, "NAME", "STATE", "UNTIL", "ROLES"));
        rows.forEach(row -> text.append('\n').append(row.text()));
        return Printout.checked(
                !anyDue,
                text.toString(),
                new JsonObject()
                        .with("certificates", rows.stream().map(Row::document).toList()));
    }

    private record Row(String name, String state, Instant expiry, List<String> roles) {
        String text() {
            return String.format(
                    Locale.ROOT,
                    ROW,
                    name,
                    state,
                    LocalDate.ofInstant(expiry, ZoneOffset.UTC),
                    String.join(",", roles));
        }

        JsonObject document() {
            return new JsonObject()
                    .with("name", name)
                    .with("state", state)
                    .with("until", expiry.toEpochMilli())
                    .with("roles", roles);
        }
    }

    private static Printout revoke(Authority authority, String name, String cluster)
            throws GeneralSecurityException, IOException {
        List<Address> masters = cluster.isEmpty() ? List.of() : RemoteStore.addresses(cluster);
        boolean hadDaemons = holders(authority)
                .anyMatch(
                        holder -> holder.name().equals(name) && !holder.hosts().isEmpty());
        boolean hadZooKeeper =
                holders(authority).anyMatch(holder -> holder.name().equals(name) && holder.zooKeeper());
        authority.revoke(name);
        if (hadZooKeeper) {
            System.err.println(
                    name + " keeps its access to ZooKeeper until you have done bin/secrets replace zookeeper.");
        }
        List<Address> told = tell(authority.messenger(), masters);
        if (told.isEmpty()) {
            throw RondoException.retryable(
                    ErrorCode.NO_CLUSTER,
                    name + " is on the revocation list, but no daemon knows it yet. Repeat this with "
                            + "--cluster and the address of a running master, or copy the hosts' bundles " + "again.");
        }
        return Printout.done(
                name + " is revoked. " + told + " know it, and the other daemons learn it from them within a minute. "
                        + (hadDaemons
                                ? "Running jobs go on; kill them if this bundle is in the wrong hands,"
                                        + " since it could obtain their certificates."
                                : "The jobs that " + name + " has submitted are killed."),
                new JsonObject().with("revoked", name).with("told", told).with("keepsZooKeeper", hadZooKeeper));
    }

    /** Returns the daemons that have the list now. */
    private static List<Address> tell(Secrets secrets, List<Address> masters) {
        Certificates own = secrets.certificates(PeerRole.CLIENT).orElseThrow();
        String list = own.current().text().revocations();
        List<Address> told = new ArrayList<>();
        try (RpcNetwork network = new GrpcNetwork(PeerRole.CLIENT, secrets)) {
            for (Address master : masters) {
                try {
                    if (network.client(master)
                            .await(RevocationExchange.EXCHANGE, new RevocationExchange.Revocations(list), TIMEOUT)
                            .list()
                            .equals(list)) {
                        told.add(master);
                    } else {
                        System.err.println(master + " has a later list than this authority. Is the authority an old "
                                + "copy, or the clock behind?");
                    }
                } catch (RondoException e) {
                    System.err.println(e.getMessage());
                }
            }
        }
        return told;
    }

    private static Printout replace(Authority authority, boolean ofZooKeeper, Duration lifetime)
            throws GeneralSecurityException, IOException {
        String copy = " Copy the bundles in " + authority.bundle("")
                + (ofZooKeeper ? " to their hosts" : " to their hosts and people, let the running jobs end");
        var step = authority.replace(ofZooKeeper, lifetime);
        return Printout.done(
                switch (step) {
                    case NEW_TRUSTED ->
                        "Step 1 of 3: the bundles trust the new authority too." + copy + ", and repeat this command.";
                    case NEW_ISSUES ->
                        "Step 2 of 3: the bundles have certificates of the new authority." + copy
                                + ", and repeat this command.";
                    case OLD_DISTRUSTED ->
                        "Step 3 of 3: the bundles no longer trust the old authority. Copy them once more.";
                },
                new JsonObject().with("step", step.ordinal() + 1));
    }
}
