package io.rondo.minicluster.command;

import io.rondo.authority.Authority;
import io.rondo.base.config.RunningMiniclusters;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.Debugger;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.rpc.Address;
import io.rondo.base.text.ShellWords;
import io.rondo.command.DaemonCommand;
import io.rondo.command.DaemonKind;
import io.rondo.command.SettingOptions;
import io.rondo.minicluster.LogDirectory;
import io.rondo.minicluster.Machines;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.minicluster.ThreadCluster;
import io.rondo.minicluster.warm.WarmClients;
import io.rondo.web.WebService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code bin/minicluster}: runs a whole cluster on this machine until stopped. */
public final class MiniClusterCommand extends DaemonCommand {
    private static final Logger LOG = LoggerFactory.getLogger(MiniClusterCommand.class);
    private static final int MAX = 32;
    private static final int MAX_ZOOKEEPERS = 7;

    private MiniClusterSettings shape;

    /** Null with {@code --data}. */
    private HomeData home;

    private Optional<String> logFile;
    private volatile boolean started;

    public MiniClusterCommand() {
        super(DaemonKind.MINICLUSTER, "Runs a whole cluster on this machine until stopped with Ctrl-C.");
    }

    public static void main(String[] args) {
        new MiniClusterCommand().start(args);
    }

    @Override
    protected Options options() {
        Options options = new Options();
        options.addOption(SettingOptions.option());
        options.addOption(metricsOption());
        options.addOption(
                option(
                        "data",
                        "DIR",
                        "the directory for all data, kept between runs: new or empty at first, and not used by others; ~/.rondo/minicluster if not given"));
        options.addOption(option("processes", null, "run each daemon in its own process"));
        options.addOption(option(
                "threads",
                null,
                "run tasks as threads of this process, for a debugger; a task can then end the cluster"));
        options.addOption(
                option("certificates", null, "use TLS and certificates even on loopback; only with --processes"));
        options.addOption(option("web-port", "PORT", "the port of the pages; a free one if not given"));
        options.addOption(option("masters", "N", "jobmasters, of which one leads (1)"));
        options.addOption(option("nodes", "N", "storage nodes (as many as DIR has, else 1)"));
        options.addOption(option("workers", "N", "workers (1)"));
        options.addOption(
                option("zookeepers", "N", "ZooKeeper servers (1): with three, one may fail; only with --processes"));
        options.addOption(option(
                "restore",
                null,
                "restore the store's namespace from the storage nodes' copies, if ZooKeeper's data in DIR was lost"));
        options.addOption(option(
                "import",
                "FILE",
                "restore the store's namespace from a file of bin/ring export, if ZooKeeper's data in DIR was lost"));
        return options;
    }

    /** The terminal is for the addresses, so the log is kept with the data unless the settings say otherwise. */
    @Override
    protected Optional<Path> logDirectory(CommandLine line, Settings settings) {
        shape = shape(line, settings);
        if (settings.given().containsKey(SettingKey.LOG_DIRECTORY.key())) {
            Optional<Path> chosen = super.logDirectory(line, settings);
            logFile = chosen.map(directory -> directory + "/minicluster-*.0.log"); // others may log there too
            return chosen;
        }
        Path directory = LogDirectory.claim(shape);
        logFile = Optional.of(directory + "/minicluster-0.0.log");
        return Optional.of(directory);
    }

    private MiniClusterSettings shape(CommandLine line, Settings settings) {
        int zooKeepers = number(line, "zookeepers", 1, 1, MAX_ZOOKEEPERS);
        if (zooKeepers > 1 && !line.hasOption("processes")) {
            throw new UsageException("Several ZooKeeper servers need a process each: add --processes.", null);
        }
        if (line.hasOption("certificates") && !line.hasOption("processes")) {
            throw new UsageException("Daemons with certificates need a process each: add --processes.", null);
        }
        if (line.hasOption("threads") && line.hasOption("processes")) {
            throw new UsageException("Give only one of --threads and --processes.", null);
        }
        if (line.hasOption("import") && !line.hasOption("data")) {
            throw new UsageException("With --import, say where the cluster's data is: --data DIR.", null);
        }
        if (line.hasOption("restore") && (!line.hasOption("data") || line.hasOption("import"))) {
            throw new UsageException("--restore needs --data DIR, and cannot be combined with --import.", null);
        }
        int masters = number(line, "masters", 1, 1, MAX);
        int workers = number(line, "workers", 1, 1, MAX);
        home = line.hasOption("data") ? null : HomeData.take();
        Path data = home == null ? directory(line, "data") : home.directory();
        int nodes = number(line, "nodes", nodesIn(data), 1, MAX);
        MiniClusterSettings shape = new MiniClusterSettings(data, false, masters, nodes, workers, settings);
        if (line.hasOption("import")) {
            shape = shape.importing(Path.of(line.getOptionValue("import")));
        }
        if (line.hasOption("restore")) {
            shape = shape.restoring();
        }
        return shape.withZooKeepers(zooKeepers);
    }

    /** The number of storage nodes that a cluster's directory was used with, and at least one. */
    private static int nodesIn(Path data) {
        return 1
                + IntStream.range(0, MAX)
                        .filter(node -> Files.isDirectory(data.resolve("storage-" + node)))
                        .max()
                        .orElse(0);
    }

    @Override
    protected String serve(CommandLine line, Settings settings, Closer closer) {
        if (home != null) {
            closer.add(home);
        }
        logFile.ifPresent(file -> closer.add(ProcessLog.showWarnings()));
        Address web = new Address(settings.text(SettingKey.BIND), number(line, "web-port", 0, 0, 65_535));
        Map<String, String> webSettings = new HashMap<>(settings.given());
        webSettings.remove(SettingKey.SECRETS.key()); // the cluster makes its own
        webSettings.remove(SettingKey.HOST.key()); // not in those certificates
        String addresses;
        if (line.hasOption("processes")) {
            Machines here = Machines.here(settings.text(SettingKey.BIND));
            Machines machines = home != null ? new ShieldedDaemons(here, () -> started) : here;
            ProcessCluster cluster = closer.add(
                    line.hasOption("certificates")
                            ? ProcessCluster.startWithCertificates(shape, machines)
                            : ProcessCluster.start(shape, machines));
            cluster.webSettings().forEach(webSettings::putIfAbsent);
            if (Authority.exists(cluster.authority())) {
                System.out.println("Bundles for other people: bin/secrets --authority "
                        + ShellWords.path(cluster.authority()) + " user NAME");
            }
            cluster.processes().forEach((name, process) -> System.out.println(name + " pid " + process.pid()));
            new TreeMap<>(cluster.processes()).forEach((name, process) -> {
                System.out.println("Metrics of " + name + " at " + cluster.metrics(name));
                monitor(name, List.of(new DaemonProcessHealth(name, process)));
            });
            System.out.println("Logs of the daemons in " + shape.data().resolve("logs"));
            addresses = cluster.addresses();
        } else {
            boolean threads = line.hasOption("threads") || Debugger.isPresent();
            ThreadCluster cluster = closer.add(ThreadCluster.startOnKeptPort(shape, !threads));
            cluster.monitored().forEach(this::monitor);
            addresses = cluster.addresses();
        }
        webSettings.put(SettingKey.CLUSTER.key(), addresses);
        if (home != null) {
            Map<String, String> ofCommand = new HashMap<>(webSettings);
            ofCommand.remove(SettingKey.SECRETS.key()); // the web server's certificate may kill no job
            closer.add(new RemainingJobs(Settings.of(ofCommand)));
        }
        System.out.println("Pages at " + new WebService(web, Settings.of(webSettings), closer).urlWithToken());
        if (!metricsUrl().isEmpty()) {
            System.out.println("Metrics at " + metricsUrl());
        }
        System.out.println("Data in " + shape.data());
        logFile.ifPresent(file -> System.out.println("Log in " + file));
        try {
            closer.add(RunningMiniclusters.register(addresses));
        } catch (IOException e) {
            LOG.warn("Commands will find this cluster only by its address: {}", e.toString());
        }
        WarmClients.open().ifPresent(closer::add);
        String option = "--cluster " + ShellWords.quoted(addresses);
        System.out.println("The cluster runs. Try:\n  bin/fs " + option + " -ls /\n  bin/submit " + option
                + " examples pi 4 100000 rondo:/pi\n  bin/jobs " + option
                + " list\nWhile it is your only minicluster, bin/fs, bin/jobs and bin/ring need no address,"
                + " and bin/submit --cluster mini also takes plain paths."
                + (settings.text(SettingKey.BIND).equals("127.0.0.1") ? "" : "\nIt listens beyond this machine."));
        started = true;
        return addresses;
    }
}
