package io.rondo.cli;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.commit.run.Sinks;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.io.IdClaims.Load;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.targets.IdList;
import io.rondo.formats.table.Location;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/run-ids}: lists the run ids that a target remembers. */
final class RunIdsCommand extends ClusterCommand {
    RunIdsCommand() {
        super("run-ids", "TARGET [TABLE]", """
                Lists the run ids that a target remembers, the oldest first. TARGET is the path of an output, a JDBC URL \
                followed by a table, or iceberg:CATALOG followed by NAMESPACE.TABLE. Only a path in rondo: needs a cluster.""");
    }

    public static void main(String[] args) {
        new RunIdsCommand().start(args);
    }

    @Override
    protected Options options() {
        Options options = super.options()
                .addOption(option("libjars", "JARS", "the jars that a JDBC URL needs, separated by commas"));
        CopyOptions.ofCatalog().getOptions().forEach(options::addOption);
        return options;
    }

    @Override
    protected ExitCode run(CommandLine line) throws IOException {
        List<String> words = line.getArgList();
        if (words.isEmpty() || words.size() != (Location.isAddress(words.get(0)) ? 2 : 1)) {
            throw new UsageException(
                    "Name one path, or a database or catalog and then a table, as in jdbc:sqlite:shop.db orders.",
                    null);
        }
        List<Load> loads = (words.size() == 1 ? ofPath(line, words.get(0)) : ofTable(line))
                .stream()
                        .sorted(Comparator.comparing(load -> load.committed().orElse(Instant.MAX)))
                        .toList();
        return print(Printout.done(
                loads.isEmpty()
                        ? "The target remembers no run id, or does not exist."
                        : loads.stream().map(RunIdsCommand::text).collect(Collectors.joining("\n")),
                new JsonObject()
                        .with("ids", loads.stream().map(RunIdsCommand::document).toList())));
    }

    private static List<Load> ofPath(CommandLine line, String path) {
        if (!StoreUri.isInStore(path)) {
            String uri = new PathResolution(true).outputUri(path);
            return inOrder(IdList.read(Storages.withoutStore().of(uri), uri));
        }
        try (RemoteStore remote = openStore(line)) {
            return inOrder(IdList.read(
                    new RondoStorage(remote.store()), new PathResolution(false, remote.addresses()).uri(path)));
        }
    }

    /** A list has the newest first, and its times only to the second. */
    private static List<Load> inOrder(IdList list) {
        List<Load> loads = new ArrayList<>(list.loads());
        Collections.reverse(loads);
        return loads;
    }

    private static List<Load> ofTable(CommandLine line) throws IOException {
        List<String> words = line.getArgList();
        try (FetchedFiles fetched = new FetchedFiles();
                Sinks table = RecoverCommand.tablesAt(line, 0, words.get(1), fetched)) {
            return table.loads(RecoverCommand.sites());
        }
    }

    private static String text(Load load) {
        return String.format(
                Locale.ROOT,
                "%-20s  %s",
                load.committed()
                        .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse("not ended"),
                load.id().map(ControlCharacters::escaped).orElse("(an id of 0.6.0, which kept only its digest)"));
    }

    private static JsonObject document(Load load) {
        return new JsonObject()
                .with("id", load.id().orElse(""))
                .with("committed", load.committed().isPresent())
                .with("time", load.committed().map(Instant::toEpochMilli).orElse(0L));
    }
}
