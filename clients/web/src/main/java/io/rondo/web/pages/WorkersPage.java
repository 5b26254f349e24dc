package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.bytes;
import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.decimal;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.badge;
import static io.rondo.web.html.Widgets.fact;
import static io.rondo.web.html.Widgets.facts;
import static io.rondo.web.html.Widgets.meter;
import static io.rondo.web.html.Widgets.notice;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.table;
import static io.rondo.web.html.Widgets.time;

import io.rondo.dfs.client.ClusterProtocol.ClusterView;
import io.rondo.jobmaster.client.protocol.ClientProtocol.LostWorker;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerState;
import io.rondo.jobmaster.client.protocol.WorkerHealth;
import io.rondo.web.html.Area;
import io.rondo.web.html.Html;
import io.rondo.web.html.Page;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The workers with their load, disks and health, and the masters. */
final class WorkersPage {
    /** A disk that is fuller is shown in red. */
    private static final double NEARLY_FULL = 0.9;

    private static final String NONE = "There is no worker, so jobs wait. Start one with bin/worker.";

    private WorkersPage() {}

    static Page of(WorkerList list, ClusterView cluster) {
        List<WorkerInfo> workers = list.workers();
        return Page.of(
                Area.WORKERS,
                "Workers",
                true,
                tag("h1", "Workers"),
                facts(
                        fact(
                                "Active workers",
                                workers.stream()
                                        .filter(worker -> worker.state() == WorkerState.ACTIVE)
                                        .count(),
                                " of ",
                                workers.size() + list.lost().size()),
                        fact(
                                "Slots in use",
                                slots(
                                        workers.stream()
                                                .mapToInt(worker -> Math.min(worker.running(), worker.slots()))
                                                .sum(),
                                        workers.stream()
                                                .mapToInt(WorkerInfo::slots)
                                                .sum())),
                        fact("Masters", cluster.masters().size()),
                        fact("Leading master", cluster.leadingMaster())),
                tag("div", workers.isEmpty() && !list.lost().isEmpty() ? notice("failed", NONE) : null),
                tag(
                                "section",
                                table(
                                        List.of(
                                                "Worker",
                                                "State",
                                                "Slots",
                                                "#Memory for tasks",
                                                "Load per processor",
                                                "Scratch disk",
                                                "#Map outputs",
                                                "#Failures",
                                                "Version"),
                                        Stream.concat(
                                                list.lost().stream().map(WorkersPage::lostCells),
                                                workers.stream()
                                                        .sorted(Comparator.comparing(
                                                                worker -> worker.state() == WorkerState.ACTIVE))
                                                        .map(WorkersPage::cells)),
                                        NONE))
                        .with("id", "workers"));
    }

    private static List<Object> cells(WorkerInfo worker) {
        Optional<WorkerHealth> health = Optional.ofNullable(worker.health());
        return row(
                row(tag("b", worker.worker()), tag("small", worker.host())),
                badge(worker.state()),
                slots(worker.running(), worker.slots()),
                Optional.of(worker.memory())
                        .filter(memory -> memory.total() > 0)
                        .map(memory -> bytes(memory.total())),
                health.map(WorkerHealth::load).map(WorkersPage::load),
                health.map(known -> disk(known.scratchFree(), known.scratchSize())),
                count(worker.outputs()),
                count(worker.failures()),
                row(worker.version(), tag("small", "feature level " + worker.level())));
    }

    private static List<Object> lostCells(LostWorker worker) {
        return row(
                row(tag("b", worker.worker()), tag("small", worker.host())),
                row(tag("span.badge.lost", "lost"), tag("small", "last heard ", time(worker.lastHeard()))),
                null,
                null,
                null,
                null,
                null,
                null,
                row(worker.version(), tag("small", "feature level " + worker.level())));
    }

    /** Attempts beyond the slots wait at their workers. */
    static Html slots(int attempts, int slots) {
        return meter(
                "running",
                (double) attempts / Math.max(1, slots),
                count(Math.min(attempts, slots)) + " / " + count(slots));
    }

    static Html load(double perProcessor) {
        return meter(perProcessor > 1.5 ? "warning" : "running", perProcessor, decimal(perProcessor));
    }

    static Html disk(long free, long size) {
        double used = 1 - (double) free / Math.max(1, size);
        return meter(used > NEARLY_FULL ? "failed" : "running", used, bytes(free) + " free");
    }
}
