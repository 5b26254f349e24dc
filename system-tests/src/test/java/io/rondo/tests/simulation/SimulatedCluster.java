package io.rondo.tests.simulation;

import io.rondo.base.rpc.Address;
import io.rondo.coordination.Role;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.testing.simulation.Simulation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One history of a whole cluster: two candidates for jobmaster, storage nodes that are also candidates for namespace
 * leader, workers, clients, and a reader that checks the outputs all the time. Planned faults happen for some time.
 * Then all of them end, every job must end, and the remaining data must be exactly what was acknowledged.
 */
final class SimulatedCluster {
    /** The time in which faults start. */
    static final int FAULTY_MILLIS = 60_000;
    /** One of this many messages is lost, duplicated or delayed, besides the planned faults. */
    static final int UNRELIABLE = 60;

    private static final long BEGINNING = 1_000_000;
    /** Every job must end within this time after the last fault. */
    private static final int HEALING_MILLIS = 300_000;

    private static final int QUIET_MILLIS = 30_000;
    private static final int MAX_ROUNDS = 20;
    private static final int ROUND_MILLIS = 1_000;
    private static final int REPAIR_MILLIS = 10_000;
    private static final int MASTERS = 2;
    /** No daemon is silent for this long during the faults, but lost daemons are afterwards. */
    private static final int LATE_DEAD = FAULTY_MILLIS + 5_000;

    private static final int SOON_DEAD = 8_000;
    private static final String POISONED = "poisoned";

    final Simulation simulation;
    final SimulatedNetwork network;
    final SimulatedEnsemble ensemble;
    final MemorySnapshots snapshots = new MemorySnapshots();
    final NamespaceSettings namespaceSettings;
    final SimulationInvariants invariants;
    final List<MasterDaemon> masters = new ArrayList<>();
    final List<StorageDaemon> nodes = new ArrayList<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final SimulatedReader reader;
    private final Map<String, SimulatedDaemon> daemons = new HashMap<>();
    private final List<SimulatedDaemon> everybody = new ArrayList<>();
    /** Workers by id, which is new for each start. */
    private final Map<String, WorkerDaemon> workers = new HashMap<>();

    private final List<String> outputs = new ArrayList<>();
    private final Set<PlantedMistake> plants;
    /** Either silent nodes count as lost, or data may be lost for good: see {@link FaultPlan}. */
    private final boolean givesUp;

    private final FaultPlan plan;
    private final FaultInjection injection;
    private final Map<InjectedFault.Kind, Integer> happened = new EnumMap<>(InjectedFault.Kind.class);
    private final Map<Role, Integer> terms = new EnumMap<>(Role.class);
    private boolean faulty = true;
    private long events;
    private long nonces;

    /** A history with the seed's own plan. */
    SimulatedCluster(long seed, Set<PlantedMistake> plants) {
        this(seed, null, plants);
    }

    /** @param given the plan; null for the seed's own */
    SimulatedCluster(long seed, FaultPlan given, Set<PlantedMistake> plants) {
        this.plants = plants;
        this.simulation = new Simulation(seed, BEGINNING);
        this.network = new SimulatedNetwork(simulation);
        this.invariants = new SimulationInvariants(this);
        this.givesUp = simulation.onceIn(4);
        this.namespaceSettings = new NamespaceSettings(3, givesUp ? SOON_DEAD : LATE_DEAD);
        this.ensemble = join(new SimulatedEnsemble(this));
        for (int i = 0; i < MASTERS; i++) {
            masters.add(join(new MasterDaemon(this, "master-" + i)));
        }
        for (int i = 3 + simulation.below(2); i > 0; i--) {
            nodes.add(join(new StorageDaemon(this, "n" + i)));
        }
        List<WorkerDaemon> starting = new ArrayList<>();
        for (int i = 2 + simulation.below(2); i > 0; i--) {
            starting.add(join(new WorkerDaemon(this, "worker-" + i)));
        }
        for (int i = 1 + simulation.below(3); i > 0; i--) {
            clients.add(join(new SimulatedClient(this, "client-" + i, submission("s" + i))));
        }
        join(new FileWriter(this, "writer"));
        this.reader = join(new SimulatedReader(this, "reader"));
        starting.forEach(worker -> workers.put(worker.name, worker));
        everybody.forEach(SimulatedDaemon::start);
        network.unreliable(UNRELIABLE);
        this.plan = given != null ? given : plan(seed);
        this.injection = new FaultInjection(this, plan);
        if (givesUp) {
            simulation.after(REPAIR_MILLIS, this::repair);
        }
    }

    private FaultPlan plan(long seed) {
        List<String> all = everybody.stream()
                .filter(daemon -> daemon != ensemble)
                .map(daemon -> daemon.name)
                .toList();
        List<String> storage = nodes.stream().map(node -> node.name).toList();
        List<String> leaders = new ArrayList<>(storage);
        masters.forEach(master -> leaders.add(master.name));
        return FaultPlan.of(new Random(~seed), all, leaders, storage, mayLoseANode(), FAULTY_MILLIS);
    }

    private <D extends SimulatedDaemon> D join(D daemon) {
        daemons.put(daemon.name, daemon);
        everybody.add(daemon);
        return daemon;
    }

    private JobSubmission submission(String id) {
        List<StageSpec> stages = RandomProgram.stages(simulation);
        int maps = stages.stream()
                .filter(stage -> stage.kind() == StageKind.MAP)
                .mapToInt(StageSpec::tasks)
                .sum();
        int reduces = stages.stream().mapToInt(StageSpec::tasks).sum() - maps;
        List<OutputTarget> targets = new ArrayList<>();
        for (int i = simulation.below(2); i >= 0; i--) {
            String path = "/out/" + id + "-" + i;
            outputs.add(path);
            targets.add(0, new OutputTarget("o" + i, "rondo:" + path, false));
        }
        String name = simulation.onceIn(12) ? POISONED : "good";
        ProgramCode code = new ProgramCode("P", List.of(), List.of());
        return new JobSubmission(
                id,
                name,
                simulation.onceIn(2) ? "u" : "v",
                code,
                JobLevel.stamp("f"),
                JobSubmission.fileOf(id),
                maps,
                reduces,
                targets,
                Map.of("rondo.queue", simulation.onceIn(3) ? "team" : ""),
                stages);
    }

    /** Whether a task of the job always fails. */
    static boolean isPoisoned(JobSubmission submission) {
        return submission.name().equals(POISONED);
    }

    boolean plants(PlantedMistake plant) {
        return plants.contains(plant);
    }

    boolean mayLoseANode() {
        return !givesUp;
    }

    /** Whether faults may still happen. */
    boolean faulty() {
        return faulty;
    }

    List<String> outputs() {
        return outputs;
    }

    List<SimulatedDaemon> everybody() {
        return everybody;
    }

    SimulatedDaemon daemon(String name) {
        return daemons.get(name);
    }

    StorageDaemon node(String name) {
        return (StorageDaemon) daemons.get(name);
    }

    StorageDaemon node(Address address) {
        return nodes.stream()
                .filter(node -> node.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    void started(String id, WorkerDaemon worker) {
        workers.put(id, worker);
    }

    WorkerDaemon worker(String id) {
        return workers.get(id);
    }

    long nextNonce() {
        return ++nonces;
    }

    void happened(InjectedFault fault) {
        happened.merge(fault.kind(), 1, Integer::sum);
    }

    void recovered(Role role) {
        terms.merge(role, 1, Integer::sum);
    }

    FaultPlan plan() {
        return plan;
    }

    Optional<StorageDaemon> namespaceLeader() {
        return nodes.stream().filter(StorageDaemon::leads).findFirst();
    }

    private void repair() {
        for (StorageDaemon node : nodes) {
            if (node.running() && node.disturbed()) {
                node.repair();
            }
        }
        simulation.after(REPAIR_MILLIS, this::repair);
    }

    /** Runs the history to its end. Throws the first violation. */
    HistoryResult run() {
        SimulationInvariants.forgetViolation();
        run(() -> false, FAULTY_MILLIS);
        faulty = false;
        injection.heal();
        long healed = simulation.now();
        if (!run(() -> clients.stream().allMatch(SimulatedClient::over), HEALING_MILLIS)) {
            throw new AssertionError("not all jobs have ended in time: "
                    + clients.stream().filter(client -> !client.over()).toList());
        }
        long ended = simulation.now();
        boolean lost = nodes.stream().anyMatch(SimulatedDaemon::isGone);
        run(() -> false, lost ? LATE_DEAD + QUIET_MILLIS : QUIET_MILLIS);
        lookAtEverything();
        sweep();
        invariants.checkEnd();
        return new HistoryResult(
                events,
                simulation.now() - BEGINNING,
                ended - healed,
                happened,
                invariants.ends(),
                terms,
                invariants.looks(),
                network.sent());
    }

    private boolean run(BooleanSupplier done, int millis) {
        return simulation.run(done, simulation.now() + millis, this::count);
    }

    private void count() {
        events++;
        SimulationInvariants.throwViolation();
    }

    /** Checks that all acknowledged data can be read after the faults. */
    private void lookAtEverything() {
        List<CompletableFuture<Void>> looks = new ArrayList<>();
        outputs.forEach(output -> looks.add(reader.lookAtOutput(output)));
        invariants.files().forEach(file -> looks.add(reader.lookAtFile(file)));
        CompletableFuture<?> all = CompletableFuture.allOf(looks.toArray(CompletableFuture[]::new));
        SimulationInvariants.require(run(all::isDone, HEALING_MILLIS), "not everything can be looked at");
        looks.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .forEach(look -> look.whenComplete((seen, failure) -> {
                    throw SimulationInvariants.violated("what was promised cannot be read", failure);
                }));
        SimulationInvariants.throwViolation();
    }

    private void sweep() {
        for (StorageDaemon node : nodes) {
            for (int round = 0; !node.isGone() && !node.sweep(); round++) {
                SimulationInvariants.require(round < MAX_ROUNDS, "the namespace leader answers no " + node);
                run(() -> false, ROUND_MILLIS);
            }
        }
    }

    /** The chunks of all files outside of jobs' outputs. */
    Set<ChunkId> chunksOfFiles() {
        Set<ChunkId> chunks = new HashSet<>();
        NamespaceRequest list = new NamespaceRequest.ListDirectory("/data", "", true);
        CompletableFuture<Object> listed = namespaceLeader().orElseThrow().askNow(list);
        if (!listed.isCompletedExceptionally()) {
            for (NamespaceReply.File file : ((NamespaceReply.Listing) listed.join()).entries()) {
                file.chunks().forEach(chunk -> chunks.add(chunk.id()));
            }
        }
        return chunks;
    }
}
