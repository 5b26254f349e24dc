package io.rondo.commit.run;

import io.rondo.commit.run.RunRecord.SinkGroup;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.io.Participant;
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
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The sinks of a program, whose committers run in this process. They can act for another run that has sinks of the same
 * names, since a committer is told its job; so no password needs to be stored.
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

    private static Sinks load(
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

    /** Those that have the names of the run's, by the run's outputs. A URL's parameters may have been mended since. */
    Map<Integer, Participant> actingFor(RunRecord run) {
        List<Participant> free = new ArrayList<>(Participant.of(plan, run.uniqueName()));
        Map<Integer, Participant> found = new TreeMap<>();
        new TreeMap<>(run.sinks())
                .forEach((output, group) -> free.stream()
                        .filter(participant -> participant.name().equals(group.name()))
                        .findFirst()
                        .ifPresent(participant -> {
                            free.remove(participant);
                            found.put(output, participant);
                        }));
        return found;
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
