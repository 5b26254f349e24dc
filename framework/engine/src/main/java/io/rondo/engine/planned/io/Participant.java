package io.rondo.engine.planned.io;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Committer;
import io.rondo.api.io.JointSink;
import io.rondo.api.io.Origin;
import io.rondo.api.io.Sink;
import io.rondo.base.fault.FaultPoint;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sinks of a job that share a committer: one sink, or a group of joint ones. Each step makes a new committer and
 * closes it. What a sink throws comes as a {@link ConnectorFailure}.
 */
public final class Participant {
    /** Limits what writers and committers return, since manifests and the journal hold it. */
    public static final int MAX_RECEIPT_BYTES = 1024;

    /** Stands between the names of its sinks. */
    public static final String AND = " and ";

    private final String job;
    private final Optional<Instant> began;
    private final Map<String, String> fixed;
    private final List<Integer> outputs = new ArrayList<>();
    private final List<Sink<?, ?>> sinks = new ArrayList<>();

    /** Empty unless the job has a run id. */
    private String runId;

    private interface Action {
        void run(Committer committer) throws Exception;
    }

    private interface LedgerCall<T> {
        T run() throws IOException;
    }

    private Participant(JobPlan plan, String job) {
        this.runId = plan.runId();
        this.began = Optional.ofNullable(plan.fixed().get(JobPlan.BEGAN)).map(Instant::parse);
        this.fixed = plan.fixed();
        this.job = job;
    }

    /** @param job as {@link io.rondo.api.io.Attempt#job} */
    public static List<Participant> of(JobPlan plan, String job) {
        Map<Object, Participant> groups = new LinkedHashMap<>();
        for (int output = 0; output < plan.outputs().size(); output++) {
            if (plan.outputs().get(output).destination() instanceof Sink<?, ?> sink) {
                Object group =
                        sink instanceof JointSink<?, ?> joint ? List.of(joint.getClass(), joint.group()) : output;
                Participant participant = groups.computeIfAbsent(group, absent -> new Participant(plan, job));
                participant.outputs.add(output);
                participant.sinks.add(sink);
            }
        }
        return List.copyOf(groups.values());
    }

    /** Those by which a plan's databases and catalogs could finish another job's participant of this name. */
    public static Stream<Participant> standingIn(JobPlan plan, String job, String name) {
        return Stream.<Object>concat(
                        plan.outputs().stream().map(OutputPlan::destination),
                        plan.inputs().stream().map(InputPlan::origin))
                .filter(SinkFinder.class::isInstance)
                .map(finder -> {
                    Participant participant = new Participant(plan, job);
                    participant.sinks.addAll(((SinkFinder) finder).sinksOf(name));
                    return participant;
                })
                .filter(participant -> !participant.sinks.isEmpty());
    }

    /** Puts the plan's own sinks, with their options, in the place of stand-ins of the same names. */
    public Participant preferring(JobPlan plan) {
        Map<String, Sink<?, ?>> own = new HashMap<>();
        plan.outputs().forEach(output -> output.sink().ifPresent(sink -> own.put(sink.name(), sink)));
        sinks.replaceAll(sink ->
                own.containsKey(sink.name()) && groupOf(own.get(sink.name())).equals(groupOf(sink))
                        ? own.get(sink.name())
                        : sink);
        return this;
    }

    /** Acts for a job with another run id than the plan's, or with an empty one. */
    public Participant withRunId(String id) {
        runId = id;
        return this;
    }

    /** Lets each sink of a plan {@linkplain Sink#check refuse} the job. */
    public static void check(JobPlan plan) {
        List<Origin<?, ?>> inputs =
                plan.inputs().stream().<Origin<?, ?>>map(InputPlan::origin).toList();
        for (OutputPlan<?, ?> output : plan.outputs()) {
            output.sink()
                    .ifPresent(sink -> ConnectorFailure.calling(sink.name(), () -> {
                        sink.check(inputs);
                        return null;
                    }));
        }
    }

    /** Its places among the plan's outputs, ascending. */
    public List<Integer> outputs() {
        return List.copyOf(outputs);
    }

    /** The names of its sinks. */
    public String name() {
        return sinks.stream().map(Sink::name).collect(Collectors.joining(AND));
    }

    /**
     * Tells more sinks apart than {@link #name}, which leaves out the parameters of a database's URL, such as its schema.
     * It is equal in all processes, and may hold secrets.
     */
    public String identity() {
        return identity(name());
    }

    /** The identity that it would have under another name. */
    public String identity(String name) {
        return sinks.get(0).getClass().getName() + "\n" + name + "\n" + groupOf(sinks.get(0));
    }

    private static String groupOf(Sink<?, ?> sink) {
        return sink instanceof JointSink<?, ?> joint && joint.group() instanceof String text ? text : "";
    }

    /** The tables that it writes, by texts that tell them apart and may hold secrets. */
    public Stream<Map.Entry<String, TrackedSink>> tables() {
        return sinks.stream()
                .flatMap(sink ->
                        TrackedSink.of(sink)
                                .map(table -> Map.entry(table.target() + "\n" + groupOf(sink), table))
                                .stream());
    }

    /** As {@link TrackedSink#ledger}. */
    public Optional<RunLedger> ledger(boolean create) {
        List<TrackedSink> tables = trackedSinks();
        return tables.isEmpty()
                ? Optional.empty()
                : ConnectorFailure.calling(name(), () -> tables.get(0).ledger(tables, create));
    }

    /** What its tables show of the job's run id. */
    public IdClaims.Found findRunId() {
        return ledger(false)
                .map(ledger -> calling(() -> claimsIn(ledger).find(runId)))
                .orElseGet(() -> new IdClaims.Found(
                        tables().map(table ->
                                        new Evidence.Target(table.getValue().target(), Optional.empty(), List.of()))
                                .toList(),
                        0));
    }

    /** Those that its tables remember, under any id. */
    public List<IdClaims.Load> loads() {
        return ledger(false).map(ledger -> calling(claimsIn(ledger)::loads)).orElse(List.of());
    }

    private List<TrackedSink> trackedSinks() {
        return tables().map(Map.Entry::getValue).toList();
    }

    private IdClaims claimsIn(RunLedger ledger) {
        return new IdClaims(ledger, trackedSinks());
    }

    private <T> T calling(LedgerCall<T> call) {
        try {
            return call.run();
        } catch (IOException | UncheckedIOException | IllegalPlan e) {
            throw new ConnectorFailure(name(), e);
        }
    }

    /** What one of its tables shows under some keys. */
    public Memo.Recollection recall(int output, Set<String> keys) {
        return ledger(false)
                .map(ledger -> calling(
                        () -> TableMemory.recall(ledger, tablesByOutput().get(output), keys)))
                .orElse(Memo.Recollection.NONE);
    }

    private Map<Integer, TrackedSink> tablesByOutput() {
        Map<Integer, TrackedSink> tables = new LinkedHashMap<>();
        for (int i = 0; i < outputs.size(); i++) {
            int output = outputs.get(i);
            TrackedSink.of(sinks.get(i)).ifPresent(table -> tables.put(output, table));
        }
        return tables;
    }

    /**
     * @param claim as in {@link ClaimingCommitter#reserve(String)}
     * @param memos for all tables of the job
     */
    public void reserve(long call, String claim, List<Memo.ForTable> memos) {
        run(call, committer -> {
            if (committer instanceof ClaimingCommitter claiming) {
                claiming.reserve(claim);
            } else {
                committer.reserve();
            }
        });
        // Last, since the cleaning of a sink whose reservation has failed may be given up.
        ledger(!runId.isEmpty())
                .ifPresent(ledger -> calling(() -> {
                    if (!runId.isEmpty()) {
                        claimsIn(ledger)
                                .claim(
                                        runId,
                                        job,
                                        fixed.getOrDefault(JobPlan.LOAD_INPUT, ""),
                                        Long.parseLong(fixed.getOrDefault(JobPlan.LOAD_AFTER + outputs.get(0), "0")));
                    }
                    TableMemory.hold(ledger, tablesByOutput(), memos, job);
                    return null;
                }));
    }

    /** @param receipts of each task's chosen attempt, as {@code TaskOutputs.prepare} returns them */
    public String prepare(long call, List<Map<Integer, String>> receipts) {
        List<String> written = outputs.stream()
                .flatMap(output -> receipts.stream().map(task -> task.get(output)))
                .filter(Objects::nonNull)
                .toList();
        StringBuilder prepared = new StringBuilder();
        run(
                call,
                committer -> prepared.append(checked(
                        committer instanceof ReplacingCommitter replacing
                                ? replacing.prepare(written, began)
                                : committer.prepare(written))));
        return prepared.toString();
    }

    public void publish(long call, String prepared) {
        run(call, committer -> committer.publish(prepared));
    }

    /** The outcome is recorded first, since nothing leads to the claim of a job that has cleaned up. */
    public void clean(long call, Optional<String> published) {
        Optional<RunLedger> ledger = ledger(false);
        ledger.ifPresent(open -> calling(() -> {
            TableMemory.settle(open, trackedSinks(), job, published.isPresent(), System.currentTimeMillis());
            if (!runId.isEmpty()) {
                claimsIn(open).settle(runId, job, published.isPresent(), Instant.now());
            }
            return null;
        }));
        FaultPoint.SINK_SETTLED.reached();
        run(call, committer -> committer.clean(published));
        ledger.filter(any -> !runId.isEmpty())
                .ifPresent(open -> calling(() -> {
                    claimsIn(open).forgetOld(Instant.now());
                    return null;
                }));
    }

    private void run(long call, Action step) {
        try (Committer committer = committer(call)) {
            step.run(committer);
        } catch (Exception e) {
            throw new ConnectorFailure(name(), e);
        }
    }

    private Committer committer(long call) throws Exception {
        return sinks.get(0) instanceof JointSink<?, ?> first
                ? first.committer(
                        sinks.stream().map(sink -> (JointSink<?, ?>) sink).toList(), job, call)
                : sinks.get(0).committer(job, call);
    }

    public static String checked(String receipt) {
        if (receipt == null || receipt.getBytes(StandardCharsets.UTF_8).length > MAX_RECEIPT_BYTES) {
            throw new IllegalPlan("prepare must return a text of at most " + MAX_RECEIPT_BYTES
                    + " bytes. Store what is larger in the sink, and return its name.");
        }
        return receipt;
    }
}
