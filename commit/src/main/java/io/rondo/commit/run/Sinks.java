package io.rondo.commit.run;

import io.rondo.api.Reject;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.commit.run.RunRecord.SinkGroup;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.IdClaims;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.submit.Artifacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sinks of a program, whose committers run in this process. They can act for another run that has the same
 * targets, since a committer is told its job; so no password needs to be stored.
 */
public final class Sinks implements AutoCloseable {
    private final JobPlan plan;
    private final ClassLoader loader;
    private final Optional<LoadedProgram> loaded;

    private Sinks(JobPlan plan, ClassLoader loader, Optional<LoadedProgram> loaded) {
        this.plan = plan;
        this.loader = loader;
        this.loaded = loaded;
    }

    /** Those of a plan that was defined with this thread's context class loader. */
    static Sinks of(JobPlan plan) {
        return new Sinks(plan, Thread.currentThread().getContextClassLoader(), Optional.empty());
    }

    /** Loads a program and defines it. The caller closes the result. */
    public static Sinks load(List<Path> jars, String programClass, List<String> arguments) {
        return load(jars, programClass, arguments, Map.of());
    }

    /** Those of a job that was submitted on this machine, whose outputs have the places that its tasks see. */
    static Sinks load(JobSubmission job) {
        ProgramCode code = job.code();
        Sinks sinks = load(jarsOf(code), code.programClass(), code.arguments(), job.settings());
        try {
            JobPlanner.requireSame(job.fingerprint(), sinks.plan);
            return sinks;
        } catch (RuntimeException e) {
            sinks.close();
            throw e;
        }
    }

    /** @param settings such as {@link RunRecord#fixed} */
    public static Sinks load(
            List<Path> jars, String programClass, List<String> arguments, Map<String, String> settings) {
        LoadedProgram program = with(Sinks.class.getClassLoader(), () -> LoadedProgram.load(jars, programClass));
        try {
            JobPlan plan = with(program.loader(), () -> Plans.define(program.program(), arguments, settings));
            return new Sinks(plan, program.loader(), Optional.of(program));
        } catch (RuntimeException e) {
            program.close();
            throw e;
        }
    }

    /** The jars of a program that was submitted on this machine. */
    public static List<Path> jarsOf(ProgramCode code) {
        return code.jars().stream()
                .filter(artifact -> !artifact.kind().equals("file"))
                .map(artifact -> LocalStorage.path(artifact.uri()))
                .toList();
    }

    /** Whether the jars are still there, with the content that was submitted. */
    public static boolean hasSameJars(ProgramCode code) {
        try {
            for (Artifact jar : code.jars()) {
                if (!jar.kind().equals("file")
                        && !Artifacts.sha256(LocalStorage.path(jar.uri())).equals(jar.sha256())) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** As {@link RunRecord#sinks}. */
    Map<Integer, SinkGroup> groups() {
        Map<Integer, SinkGroup> groups = new TreeMap<>();
        for (Participant participant : Participant.of(plan, "")) {
            groups.put(
                    participant.outputs().get(0),
                    new SinkGroup(participant.name(), WorkDigest.of(participant.identity())));
        }
        return groups;
    }

    /**
     * By the run's outputs: those that have the names of the run's, or else stand-ins for the same targets. With the same
     * names, a URL's parameters may have been mended since.
     */
    Map<Integer, Participant> actingFor(RunRecord run) {
        List<Participant> free = new ArrayList<>(Participant.of(plan, run.uniqueName()));
        Map<Integer, Participant> found = new TreeMap<>();
        new TreeMap<>(run.sinks())
                .forEach((output, group) -> free.stream()
                        .filter(participant -> participant.name().equals(group.name()))
                        .findFirst()
                        .or(() -> standIn(run, group).map(participant -> participant.preferring(plan)))
                        .ifPresent(participant -> {
                            free.remove(participant);
                            found.put(output, participant.withRunId(run.runId()));
                        }));
        return found;
    }

    private Optional<Participant> standIn(RunRecord run, SinkGroup group) {
        return Participant.standingIn(plan, run.uniqueName(), group.name())
                .filter(participant ->
                        WorkDigest.of(participant.identity(group.name())).equals(group.identity()))
                .findFirst();
    }

    /** Cleans up after a job that has left no record, by a call that no other follows. */
    void cleanAfter(String job) {
        call(() -> {
            Participant.of(plan, job).forEach(sink -> sink.clean(Long.MAX_VALUE, Optional.empty()));
            return null;
        });
    }

    /** Those that its tables remember. Throws USER {@code output-unusable} if one cannot be asked. */
    public List<IdClaims.Load> loads(RunSites sites) {
        JobStorages.Use storages = sites.useStorages();
        try (storages) {
            return call(() -> Participant.of(plan, "").stream()
                    .flatMap(sink -> sink.loads().stream())
                    .toList());
        } catch (ConnectorFailure e) {
            throw new RondoException(ErrorKind.USER, "output-unusable", "Cannot ask " + e.getMessage(), e);
        }
    }

    boolean haveTables() {
        return tables().findAny().isPresent();
    }

    /** @param create as in {@link TrackedSink#ledger} */
    Ledgers ledgers(RunSites sites, boolean create) {
        return new Ledgers(this, Participant.of(plan, ""), sites, create);
    }

    /** The same sinks for somebody whose closing leaves them open. */
    Sinks borrowed() {
        return new Sinks(plan, loader, Optional.empty());
    }

    /** Whether the run has sinks, and all are among these. */
    boolean include(RunRecord run) {
        return !run.sinks().isEmpty()
                && groups().values().containsAll(run.sinks().values());
    }

    /** Whether the run writes one of the same tables. */
    boolean overlap(RunRecord run) {
        return sharedWith(run).findAny().isPresent();
    }

    boolean appendToTableOf(RunRecord run) {
        return sharedWith(run).anyMatch(table -> table.effect() == TrackedSink.Effect.ADDS);
    }

    /** Whether both only add to the tables that they share, so that either may be published first. */
    boolean commuteWith(RunRecord run) {
        return sharedWith(run)
                .allMatch(table -> appends(table) && run.appended().contains(table.target()));
    }

    /** An upsert that adds to some columns overwrites the others. */
    private static boolean appends(TrackedSink table) {
        return table.effect() == TrackedSink.Effect.ADDS && table.keyColumns().isEmpty();
    }

    private Stream<TrackedSink> sharedWith(RunRecord run) {
        Set<String> written = run.sinks().values().stream()
                .flatMap(group -> standIn(run, group).stream())
                .flatMap(Participant::tables)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return tables().filter(table -> written.contains(table.getKey())).map(Map.Entry::getValue);
    }

    /** As {@link RunRecord#appended}. */
    List<String> appended() {
        return tables().map(Map.Entry::getValue)
                .filter(Sinks::appends)
                .map(TrackedSink::target)
                .toList();
    }

    private Stream<Map.Entry<String, TrackedSink>> tables() {
        return Participant.of(plan, "").stream().flatMap(Participant::tables);
    }

    /** Whether all outputs are tables that equal their sources after any number of runs. */
    boolean areMirrors() {
        return !groups().isEmpty()
                && plan.outputs().stream()
                        .filter(output -> output.types().rawValueClass() != Reject.class)
                        .allMatch(output -> TrackedSink.of(output.destination())
                                .filter(table -> table.mirrors() && table.effect() != TrackedSink.Effect.ADDS)
                                .filter(table -> plan.inputs().stream()
                                        .noneMatch(
                                                input -> input.origin().name().startsWith(table.target())))
                                .isPresent());
    }

    /** Runs a committer's step with the program's class loader, in which it finds its driver. */
    <T> T call(Supplier<T> step) {
        return with(loader, step);
    }

    private static <T> T with(ClassLoader loader, Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void close() {
        loaded.ifPresent(LoadedProgram::close);
    }
}
