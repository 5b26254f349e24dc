package io.rondo.cli;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.TableMaintenance;
import io.rondo.engine.data.storage.TableMaintenance.Report;
import io.rondo.engine.data.storage.TableMaintenance.Request;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.targets.PositionDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/maintain}: keeps an Iceberg table small. */
final class MaintainCommand extends ClusterCommand {
    private static final int MAX_DAYS = 36_500;

    private final Storages storages = Storages.withoutStore();
    private RemoteStore store;

    MaintainCommand() {
        super("maintain", "CATALOG TABLE", """
                Compacts an Iceberg table's small files and deletes, expires its old snapshots, and removes
                files that Rondo has left behind. Jobs may write it meanwhile. CATALOG is the URI of a REST
                catalog or a JDBC URL. Only a table or position in rondo: needs a cluster.""");
    }

    public static void main(String[] args) {
        new MaintainCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options()
                .addOption(option("name", "NAME", "the catalog's name, if it is not default"))
                .addOption(option("property", "KEY=VALUE", "a property of the catalog; may be repeated"))
                .addOption(option(
                        "secret", "KEY=VARIABLE", "one whose value is in the environment, such as token=LAKE_TOKEN"))
                .addOption(option("keep-days", "N", "keep the snapshots of so many days, in place of the table's rule"))
                .addOption(option(
                        "position", "PATH", "keep the snapshots that this position has yet to read; may be repeated"))
                .addOption(
                        option("full", null, "also rewrite all files that have any delete or an earlier partitioning"))
                .addOption(option("dry-run", null, "say what would be done, and change nothing"));
    }

    @Override
    protected ExitCode run(CommandLine line) throws Exception {
        if (line.getArgList().size() != 2) {
            throw new UsageException(
                    "Name a catalog and a table, such as https://catalog.example.com shop.orders.", null);
        }
        TableMaintenance maintenance = Integrations.installed()
                .provider(TableMaintenance.class)
                .orElseThrow(() -> new UsageException("This installation lacks rondo-iceberg.", null));
        String table = line.getArgList().get(1);
        JobStorages.Use use = JobStorages.use(uri -> storage(line, uri));
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        try (use) {
            Request request = request(line);
            thread.setContextClassLoader(Integrations.installed().extend(usual)); // it has the drivers
            Report report = maintenance.run(request);
            report.warnings().forEach(Warnings::give);
            return print(printout(request, report));
        } catch (IllegalPlan | IOException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "output-unusable",
                    "The table " + table + " cannot be maintained. " + e.getMessage(),
                    e);
        } finally {
            thread.setContextClassLoader(usual);
            if (store != null) {
                store.close();
            }
        }
    }

    private Request request(CommandLine line) {
        Map<String, String> secrets = pairs(line, "secret");
        secrets.replaceAll((key, variable) -> Optional.ofNullable(System.getenv(variable))
                .orElseThrow(() -> new UsageException(
                        "The environment has no variable for the secret " + key + ". Give its name, not its value.",
                        null)));
        Map<String, List<String>> positions = new LinkedHashMap<>();
        for (String path : values(line, "position")) {
            String uri = (StoreUri.isInStore(path)
                            ? new PathResolution(false, store(line).addresses())
                            : new PathResolution(true))
                    .uri(path);
            positions.put(
                    path,
                    List.copyOf(new PositionDirectory(storage(line, uri), uri)
                            .read()
                            .sources()
                            .values()));
        }
        return new Request(
                line.getArgList().get(0).replaceFirst("^iceberg:", ""), // as copy and show name a catalog
                Optional.ofNullable(line.getOptionValue("name")),
                pairs(line, "property"),
                secrets,
                line.getArgList().get(1),
                line.hasOption("keep-days")
                        ? Optional.of(Duration.ofDays(number(line, "keep-days", 0, 0, MAX_DAYS)))
                        : Optional.empty(),
                positions,
                line.hasOption("full"),
                line.hasOption("dry-run"));
    }

    private static List<String> values(CommandLine line, String option) {
        return line.hasOption(option) ? List.of(line.getOptionValues(option)) : List.of();
    }

    private static Map<String, String> pairs(CommandLine line, String option) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : values(line, option)) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw new UsageException("--" + option + " takes two words with = between them.", null);
            }
            pairs.put(pair.substring(0, equals), pair.substring(equals + 1));
        }
        return pairs;
    }

    private Storage storage(CommandLine line, String uri) {
        return StoreUri.isInStore(uri) ? new RondoStorage(store(line).store()) : storages.of(uri);
    }

    private synchronized RemoteStore store(CommandLine line) {
        if (store == null) {
            store = openStore(line);
        }
        return store;
    }

    private static Printout printout(Request request, Report report) {
        return Printout.done(
                (request.dryRun()
                                ? "Would compact %s and %s, expire %s, and remove %s."
                                : "Compacted %s and %s, expired %s, and removed %s.")
                        .formatted(
                                Quantities.count(report.compactedFiles(), "data file"),
                                Quantities.count(report.removedDeletes(), "delete file"),
                                Quantities.count(report.expiredSnapshots(), "snapshot"),
                                Quantities.count(report.orphans(), "orphan")),
                new JsonObject()
                        .with("table", request.table())
                        .with("dryRun", request.dryRun())
                        .with("compactedFiles", report.compactedFiles())
                        .with("removedDeletes", report.removedDeletes())
                        .with("expiredSnapshots", report.expiredSnapshots())
                        .with("orphans", report.orphans()));
    }
}
