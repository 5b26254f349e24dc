package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.namespace.core.NamespaceCore;
import io.rondo.dfs.namespace.core.NamespaceEffect;
import io.rondo.dfs.namespace.core.NamespaceRecord;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.clock.ManualClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Removed files are kept for at least the interval and at most twice as long. */
class TrashEmptierTest {
    private static final Duration INTERVAL = Duration.ofHours(6);
    private static final Duration ONE_SECOND = Duration.ofSeconds(1);

    private final ManualClock clock = new ManualClock();
    private final NamespaceCore core = new NamespaceCore(1, new NamespaceSettings(3, 60_000));
    private final TrashEmptier emptier = new TrashEmptier(this::ask, () -> true, clock, INTERVAL);
    private int requests;

    @BeforeEach
    void begin() {
        clock.advance(Duration.ofDays(20_000));
    }

    @AfterEach
    void end() {
        emptier.close();
    }

    private NamespaceReply ask(NamespaceRequest request) {
        CommandResult<NamespaceRecord, NamespaceEffect> decision =
                core.decide(new NamespaceCommand.ClientRequest(request), clock.millis());
        decision.records().forEach(core::apply);
        if (decision.reply() instanceof RondoException refused) {
            throw refused;
        }
        return (NamespaceReply) decision.reply();
    }

    private void create(String path) {
        ask(new NamespaceRequest.Create("r" + requests++, path, false, "ann", 3, 64));
    }

    private List<String> names(String directory) {
        return ((NamespaceReply.Listing) ask(new NamespaceRequest.ListDirectory(directory, "", false)))
                .entries().stream()
                        .map(entry -> entry.status().path().substring(directory.length() + 1))
                        .toList();
    }

    @Test
    void removedFilesAreDeletedAnIntervalAfterTheirCheckpoint() {
        create("/user/ann/.Trash/Current/a");
        emptier.empty();
        List<String> first = names("/user/ann/.Trash");
        assertEquals(1, first.size(), "checkpoints: " + first);
        create("/user/ann/.Trash/Current/b");
        clock.advance(INTERVAL.minus(ONE_SECOND));
        emptier.empty();
        assertEquals(List.of(first.get(0), "Current"), names("/user/ann/.Trash"));
        clock.advance(ONE_SECOND);
        emptier.empty();
        List<String> second = names("/user/ann/.Trash");
        assertEquals(1, second.size(), "checkpoints: " + second);
        assertEquals(List.of("b"), names("/user/ann/.Trash/" + second.get(0)));
        clock.advance(INTERVAL);
        emptier.empty();
        assertEquals(List.of(), names("/user/ann/.Trash"));
    }

    @Test
    void onlyCheckpointsAreDeletedIncludingThoseOfHadoopsShell() {
        create("/user/ann/.Trash/200101000000/old");
        create("/user/ann/.Trash/200101000000-1/old");
        create("/user/ann/.Trash/mine/kept");
        create("/user/ann/kept");
        create("/user/file");
        create("/user/bob/.Trash");
        emptier.empty();
        assertEquals(List.of("mine"), names("/user/ann/.Trash"));
        assertEquals(List.of(".Trash", "kept"), names("/user/ann"));
    }

    @Test
    void replacedOutputsAreKeptForADayIfTrashIsDisabled() {
        create("/.rondo/trash/" + clock.millis() + "-17-out/part");
        create("/.rondo/trash/mine");
        create("/user/ann/.Trash/Current/a");
        try (TrashEmptier byDefault = new TrashEmptier(this::ask, () -> true, clock, Duration.ZERO)) {
            clock.advance(Duration.ofDays(1).minus(ONE_SECOND));
            byDefault.empty();
            assertEquals(2, names("/.rondo/trash").size());
            clock.advance(ONE_SECOND);
            byDefault.empty();
            assertEquals(List.of("mine"), names("/.rondo/trash"));
            assertEquals(List.of("Current"), names("/user/ann/.Trash"));
        }
    }

    @Test
    void aSnapshotInACheckpointKeepsNothingElse() {
        create("/home/.Trash/200101000000/data/kept/a");
        create("/home/.Trash/200101000000/data/other/b");
        create("/user/file");
        ask(new NamespaceRequest.TakeSnapshot("s", "/home/.Trash/200101000000/data/kept", "s"));
        ask(new NamespaceRequest.Rename("m", "/home", "/user/ann"));
        emptier.empty();
        assertEquals(List.of("kept"), names("/user/ann/.Trash/200101000000/data"));
        assertEquals(List.of("a"), names("/user/ann/.Trash/200101000000/data/kept/.snapshot/s"));
    }

    @Test
    void noSnapshotIsTakenInTheTrash() {
        create("/user/ann/.Trash/Current/a");
        var take = new NamespaceRequest.TakeSnapshot("s", "/user/ann/.Trash/Current", "s");
        assertEquals(
                "bad-path", assertThrows(RondoException.class, () -> ask(take)).code());
    }
}
