package io.rondo.cli;

import io.rondo.base.text.JsonObject;
import io.rondo.cli.RingCommand.Ring;
import io.rondo.command.Printout;
import io.rondo.dfs.client.DirectoryAdmin;
import io.rondo.dfs.client.NamespaceExport;
import io.rondo.dfs.client.OrphanCheck;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The actions of {@code bin/ring} on the namespace and its files. */
final class NamespaceActions {
    private static final int MAX_SHOWN = 20;

    private NamespaceActions() {}

    static Printout snapshots(Ring ring) {
        List<DirectoryAdmin.TakenSnapshot> all =
                ring.remote().store().directoryAdmin().snapshots();
        List<JsonObject> documents = all.stream()
                .map(one -> new JsonObject().with("path", one.path()).with("time", one.time()))
                .toList();
        return Printout.done(
                all.stream()
                        .map(one -> one.path() + "  " + Instant.ofEpochMilli(one.time()))
                        .collect(Collectors.joining("\n")),
                new JsonObject().with("snapshots", documents));
    }

    static Printout export(Ring ring, Path file) {
        RondoFileStore store = ring.remote().store();
        String snapshot = "/.snapshot/"
                + new NamespaceExport(ring.namespace(), store.directoryAdmin(), store.snapshots())
                        .to(file, System.err::println);
        return Printout.done(
                "The namespace is in " + file
                        + ". Until the next export its files' data stays in the store, also of what"
                        + " is removed: it can be read below " + snapshot + ".",
                new JsonObject().with("file", file.toString()).with("snapshot", snapshot));
    }

    static Printout safeMode(Ring ring) {
        var on =
                (NamespaceReply.Done) ring.namespace().call(new NamespaceRequest.SafeMode(NamespaceRequest.Switch.ASK));
        return Printout.done(
                "Safe mode is " + (on.changed() ? "on: nothing in the store may be changed." : "off."),
                new JsonObject().with("safeMode", on.changed()));
    }

    static Printout skipped(Ring ring) {
        List<String> lines = new ArrayList<>();
        List<JsonObject> skipped = new ArrayList<>();
        for (NamespaceReply.SkippedRecord record : ring.skipped()) {
            lines.add(record.number() + ". " + record.record() + "\n   " + record.cause());
            skipped.add(new JsonObject()
                    .with("number", record.number())
                    .with("record", record.record())
                    .with("cause", record.cause()));
        }
        lines.add(
                skipped.isEmpty()
                        ? "No record of the journal was skipped."
                        : "No chunk is swept until these are removed from the list: bin/ring skipped remove.");
        return Printout.checked(skipped.isEmpty(), String.join("\n", lines), new JsonObject().with("skipped", skipped));
    }

    static Printout removeSkipped(Ring ring) {
        List<NamespaceReply.SkippedRecord> skipped = ring.skipped();
        if (!skipped.isEmpty()) {
            long last = skipped.get(skipped.size() - 1).number();
            ring.namespace().call(new NamespaceRequest.RemoveSkipped(last));
        }
        return Printout.done(
                "Removed " + skipped.size() + " skipped records from the list.",
                new JsonObject().with("removed", skipped.size()));
    }

    static Printout orphans(Ring ring) {
        OrphanCheck.Result result = OrphanCheck.of(
                ring.namespace(), ring.remote().store(), ring.remote().rpc());
        List<String> lines = new ArrayList<>();
        result.silentNodes().forEach(node -> lines.add("The node " + node + " does not answer."));
        result.orphans().stream().limit(MAX_SHOWN).forEach(chunk -> lines.add("No file refers to the chunk " + chunk));
        lines.add(result.referred() + " chunks are in use, " + result.open()
                + " belong to open files and running jobs, " + result.leaders() + " to leaders' snapshots, and "
                + result.orphans().size() + " are orphans");
        return Printout.checked(
                result.orphans().isEmpty(),
                String.join("\n", lines),
                new JsonObject()
                        .with("inUse", result.referred())
                        .with("open", result.open())
                        .with("ofLeaders", result.leaders())
                        .with("orphans", result.orphans().size())
                        .with("silentNodes", result.silentNodes()));
    }

    static Printout fsck(Ring ring, String path) {
        StoreCheck.Result result = StoreCheck.of(
                ring.namespace(), ring.remote().store(), ring.remote().rpc(), path);
        List<String> lines = new ArrayList<>();
        lines.add(result.files() + " files of " + result.bytes() + " bytes in " + result.directories()
                + " directories, " + result.snapshots() + " snapshots, " + result.chunks() + " chunks, "
                + result.replication() + " replicas each");
        result.silentNodes().forEach(node -> lines.add("The node " + node + " does not answer."));
        result.findings().stream()
                .limit(MAX_SHOWN)
                .forEach(finding ->
                        lines.add(finding.path() + ": the chunk " + finding.chunk() + " has " + finding.replicas()
                                + " replicas where they should be, " + finding.elsewhere() + " elsewhere"));
        long underReplicated = result.findings().size() - result.missing();
        lines.add(underReplicated + " under-replicated, " + result.missing() + " missing");
        List<String> affected = result.findings().stream()
                .map(StoreCheck.Finding::path)
                .distinct()
                .toList();
        return Printout.checked(
                result.healthy(),
                String.join("\n", lines),
                new JsonObject()
                        .with("healthy", result.healthy())
                        .with("files", result.files())
                        .with("directories", result.directories())
                        .with("bytes", result.bytes())
                        .with("snapshots", result.snapshots())
                        .with("chunks", result.chunks())
                        .with("underReplicated", underReplicated)
                        .with("missing", result.missing())
                        .with("affectedFiles", affected)
                        .with("silentNodes", result.silentNodes()));
    }
}
