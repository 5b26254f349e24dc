package io.rondo.cli;

import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.base.time.Clock;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.PositionJobs;
import io.rondo.command.Actions;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.command.SettingOptions;
import io.rondo.commit.run.Reservation;
import io.rondo.commit.run.RunSites;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.position.ConsumedFiles;
import io.rondo.engine.planned.position.Move;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.SourceTexts;
import io.rondo.engine.planned.targets.PositionDirectory;
import io.rondo.engine.planned.targets.PositionEdit;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.minicluster.EmbeddedEngine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/position}: shows and changes how far incremental inputs have been read. */
final class PositionCommand extends ClusterCommand {
    private static final int JOBS_OF_PAGE = 100;

    private static final Actions<Handler> ACTIONS = new Actions<Handler>()
            .plus("show PATH", "the position's inputs, and how far each has been read", PositionCommand::show)
            .plus(
                    "move PATH [INPUT] NEW-INPUT",
                    "follows an input that has moved or has another name",
                    call -> call.edit(edit -> edit.move(call.input(1), call.last())))
            .plus(
                    "set PATH [INPUT] VALUE",
                    "goes on after a table's value or snapshot, or from the start",
                    call -> call.edit(edit -> edit.set(call.input(1), call.last())))
            .plus(
                    "forget PATH FILE [FILE…]",
                    "has the next run read files or directories again",
                    call -> call.edit(edit -> edit.forget(call.words())))
            .plus(
                    "mark-read PATH [INPUT]",
                    "counts the present files of an input, or one file, as read; for a table see submit --mark-read",
                    call -> call.edit(edit -> edit.markRead(call.input(0))))
            .plus("reset PATH", "removes the position, so that the next run reads everything", PositionCommand::reset);

    private interface Handler {
        Printout run(Call call);
    }

    /** One use of the command. It connects to a cluster when a path in the store is met. */
    private static final class Call implements AutoCloseable {
        private final CommandLine line;
        private final List<String> arguments;
        private RemoteStore remote;

        Call(CommandLine line, List<String> arguments) {
            this.line = line;
            this.arguments = arguments;
        }

        /** Those after the position's path. */
        List<String> words() {
            return arguments.subList(1, arguments.size());
        }

        String last() {
            return arguments.get(arguments.size() - 1);
        }

        /** The optional word that comes before this many others. */
        Optional<String> input(int others) {
            return words().size() > others ? Optional.of(words().get(0)) : Optional.empty();
        }

        boolean isDry() {
            return line.hasOption("dry-run");
        }

        RemoteStore remote() {
            if (remote == null) {
                remote = openStore(line);
            }
            return remote;
        }

        String uri(String path) {
            return (StoreUri.isInStore(path)
                            ? new PathResolution(false, remote().addresses())
                            : new PathResolution(true))
                    .uri(path);
        }

        String uri() {
            String path = arguments.get(0);
            return StoreUri.isInStore(path) ? uri(path) : new PathResolution(true).outputUri(path);
        }

        Storage storage(String uri) {
            return StoreUri.isInStore(uri)
                    ? new RondoStorage(remote().store())
                    : Storages.withoutStore().of(uri);
        }

        PositionDirectory position() {
            return new PositionDirectory(storage(uri()), uri());
        }

        Printout edit(Function<PositionEdit, Move> change) {
            List<Move> moves = List.of(change.apply(new PositionEdit(uri(), this::storage, this::uri)));
            if (!isDry()) {
                try (Engine engine = StoreUri.isInStore(uri())
                        ? connect(line)
                        : EmbeddedEngine.start(SettingOptions.with(SettingOptions.given(line)))) {
                    PositionJobs.commit(engine, moves, Map.of());
                }
            }
            return printout(moves, !isDry());
        }

        @Override
        public void close() {
            if (remote != null) {
                remote.close();
            }
        }
    }

    PositionCommand() {
        super("position", ACTIONS, """
                Shows or changes the position of incremental inputs. PATH is the one given to --incremental
                or named by the program. INPUT is one that show lists, and is needed only if there are several.
                Only a path in rondo: needs a cluster.""");
    }

    public static void main(String[] args) {
        new PositionCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options()
                .addOption(option("files", null, "with show: list each file that has been read"))
                .addOption(option("dry-run", null, "show what would change, and change nothing"));
    }

    @Override
    protected ExitCode run(CommandLine line) {
        Actions.Call<Handler> action = ACTIONS.parse(line.getArgList());
        try (Call call = new Call(line, action.arguments())) {
            return print(action.handler().run(call));
        }
    }

    /** @param done false if the moves are only shown */
    static Printout printout(List<Move> moves, boolean done) {
        List<String> changes =
                moves.stream().flatMap(move -> move.changes().stream()).toList();
        String positions =
                moves.stream().map(move -> LocalStorage.readable(move.uri())).collect(Collectors.joining(" and "));
        String head = done ? "Changed the position " + positions + ":" : "Would change the position " + positions + ":";
        return Printout.done(
                Stream.concat(Stream.of(head), changes.stream())
                        .map(ControlCharacters::escaped)
                        .collect(Collectors.joining("\n  ")),
                new JsonObject()
                        .with("position", positions)
                        .with("changed", done)
                        .with("changes", changes));
    }

    private static Printout show(Call call) {
        PositionDirectory directory = call.position();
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
                .forEach((owner, files) -> inputs.add(files(owner, files.all(), call.line.hasOption("files"), text)));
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
            files.keySet().forEach(uri -> text.add("    " + LocalStorage.readable(uri)));
            input.with("uris", List.copyOf(files.keySet()));
        }
        return input;
    }

    private static Printout reset(Call call) {
        PositionDirectory position = call.position();
        boolean existed = position.exists(); // which refuses whatever else is there
        if (!call.isDry()) {
            remove(call, position);
        }
        return Printout.done(
                ControlCharacters.escaped(
                        existed
                                ? (call.isDry() ? "Would remove" : "Removed") + " the position " + position
                                        + ". The next run reads everything again; the outputs keep what they have."
                                : "There is no position at " + position + "."),
                new JsonObject().with("position", position.toString()).with("removed", existed && !call.isDry()));
    }

    /** Under a reservation, or a run that has already checked the position would write it again. */
    private static void remove(Call call, PositionDirectory position) {
        String uri = call.uri();
        if (StoreUri.isInStore(uri)) {
            requireNoJob(
                    JobClient.connect(call.remote().addresses(), call.remote().rpc()), uri);
            if (position.exists()) {
                try (FileStore.StoreOutput marker =
                        call.remote().store().create(StoreUri.path(position.resetMarker()), true)) {
                    byte[] unique = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
                    marker.write(unique, 0, unique.length);
                } catch (IOException e) {
                    throw new RondoException(
                            ErrorKind.USER,
                            "position-unusable",
                            "The position " + position + " cannot be used: " + e,
                            e);
                }
            }
            call.remote().store().delete(StoreUri.path(uri), true);
            return;
        }
        position.requireFree();
        if (!position.exists()) {
            return;
        }
        try {
            RunSites sites = new RunSites(call::storage, Settings.of(Map.of()), Clock.SYSTEM);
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
