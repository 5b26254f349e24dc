package io.rondo.cli;

import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.base.time.Clock;
import io.rondo.command.Actions;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.commit.run.Reservation;
import io.rondo.commit.run.RunSites;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PositionDirectory;
import io.rondo.engine.planned.position.ConsumedFiles;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.SourceTexts;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFilter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/position}: shows and resets how far incremental inputs have been read. */
final class PositionCommand extends ClusterCommand {
    private static final int JOBS_OF_PAGE = 100;

    private static final Actions<Handler> ACTIONS = new Actions<Handler>()
            .plus("show PATH", "the position's inputs, and how far each has been read", PositionCommand::show)
            .plus("reset PATH", "removes the position, so that the next run reads everything", PositionCommand::reset);

    private interface Handler {
        /** @param removal refuses while a run holds the position */
        Printout run(CommandLine line, PositionDirectory position, Runnable removal);
    }

    PositionCommand() {
        super("position", ACTIONS, """
                Shows or resets the position of incremental inputs. PATH is the one given to --incremental
                or named by the program. Only a position in rondo: needs a cluster.""");
    }

    public static void main(String[] args) {
        new PositionCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options().addOption(option("files", null, "with show: list each file that has been read"));
    }

    @Override
    protected ExitCode run(CommandLine line) {
        Actions.Call<Handler> call = ACTIONS.parse(line.getArgList());
        String path = call.arguments().get(0);
        if (!StoreUri.isInStore(path)) {
            String uri = new PathResolution(true).uri(path);
            Storages storages = Storages.withoutStore();
            PositionDirectory position = new PositionDirectory(storages.of(uri), uri);
            return print(call.handler().run(line, position, () -> remove(position, uri, storages)));
        }
        try (RemoteStore remote = openStore(line)) {
            String uri = new PathResolution(false, remote.addresses()).uri(path);
            return print(call.handler().run(line, new PositionDirectory(new RondoStorage(remote.store()), uri), () -> {
                requireNoJob(JobClient.connect(remote.addresses(), remote.rpc()), uri);
                remote.store().delete(StoreUri.path(uri), true);
            }));
        }
    }

    private static Printout show(CommandLine line, PositionDirectory directory, Runnable removal) {
        boolean reserved = directory.isReserved();
        Position position = directory.read();
        List<String> text = new ArrayList<>();
        List<JsonObject> inputs = new ArrayList<>();
        text.add(
                position.exists()
                        ? "The position " + directory + " is that of the run of " + position.time() + "."
                        : "There is no position at " + directory + ", so the next run reads everything.");
        position.sources().forEach((owner, at) -> {
            text.add("  " + owner + ": " + SourceTexts.brief(at));
            inputs.add(new JsonObject().with("input", owner).with("at", at));
        });
        position.files()
                .forEach((owner, files) -> inputs.add(files(owner, files.all(), line.hasOption("files"), text)));
        if (reserved) {
            text.add("A run has reserved it, and may still move it. If that run is dead, the next one recovers it.");
        }
        return Printout.done(
                text.stream().map(ControlCharacters::escaped).collect(Collectors.joining("\n")),
                new JsonObject()
                        .with("position", directory.toString())
                        .with("exists", position.exists())
                        .with("reserved", reserved)
                        .with("time", position.time().toEpochMilli())
                        .with("inputs", inputs));
    }

    private static JsonObject files(
            String owner, Map<String, ConsumedFiles.Version> files, boolean each, List<String> text) {
        long bytes =
                files.values().stream().mapToLong(ConsumedFiles.Version::length).sum();
        text.add("  " + owner + ": " + Quantities.count(files.size(), "file") + " with " + Quantities.bytes(bytes));
        JsonObject input = new JsonObject()
                .with("input", owner)
                .with("files", files.size())
                .with("bytes", bytes);
        if (each) {
            files.keySet().forEach(uri -> text.add("    " + PositionDirectory.readable(uri)));
            input.with("uris", List.copyOf(files.keySet()));
        }
        return input;
    }

    private static Printout reset(CommandLine line, PositionDirectory position, Runnable removal) {
        boolean existed = position.exists(); // which refuses whatever else is there
        removal.run();
        return Printout.done(
                ControlCharacters.escaped(
                        existed
                                ? "Removed the position " + position + ". The next run reads everything again; the"
                                        + " outputs keep what they have."
                                : "There is no position at " + position + "."),
                new JsonObject().with("position", position.toString()).with("removed", existed));
    }

    /** Under a reservation, or a run that has already checked the position would write it again. */
    private static void remove(PositionDirectory position, String uri, Storages storages) {
        position.requireFree();
        if (!position.exists()) {
            return;
        }
        try {
            RunSites sites = new RunSites(storages::of, Settings.of(Map.of()), Clock.SYSTEM);
            Reservation.during(sites, uri, "position-reset", position::remove);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER, "position-unusable", "The position " + position + " cannot be used: " + e, e);
        }
    }

    /** The store shows no reservation, but the master knows the outputs of its jobs. */
    private static void requireNoJob(JobClient jobs, String uri) {
        StorePath path = StorePath.of(StoreUri.path(uri));
        String before = "";
        do {
            JobList page = jobs.search(JOBS_OF_PAGE, before, JobFilter.of("", "running", ""));
            for (JobStatus job : page.jobs()) {
                if (writes(jobs, job.job(), path)) {
                    throw RondoException.user(
                            "output-reserved",
                            "The position " + uri + " is reserved by the job " + job.job() + ". Wait for its end, or"
                                    + " kill it.");
                }
            }
            before = page.next();
        } while (!before.isEmpty());
    }

    private static boolean writes(JobClient jobs, String job, StorePath path) {
        try {
            return jobs.show(job).submission().outputs().stream()
                    .anyMatch(output -> output.inStore()
                            && StorePath.of(StoreUri.path(output.uri())).equals(path));
        } catch (RondoException e) {
            if (e.kind() == ErrorKind.USER) {
                return false; // another user's, or gone
            }
            throw e;
        }
    }
}
