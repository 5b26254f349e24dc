package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.dfs.client.CheckProtocol.Cause;
import io.rondo.dfs.client.CheckProtocol.Daemon;
import io.rondo.dfs.client.CheckProtocol.Failure;
import io.rondo.dfs.client.CheckProtocol.Port;
import io.rondo.dfs.client.CheckProtocol.Received;
import io.rondo.dfs.client.CheckProtocol.Result;
import io.rondo.dfs.client.CheckProtocol.Status;
import io.rondo.dfs.client.CheckProtocol.Target;
import io.rondo.jobmaster.client.protocol.WorkerHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A master, two workers and this host, whose clock says 0. */
class CheckReportTest {
    private static final long YEAR = Duration.ofDays(365).toMillis();
    private static final Target MASTER = new Target(Port.MASTER, "a:7000");
    private static final Target SHUFFLE = new Target(Port.SHUFFLE, "b:7003");

    private final List<Target> targets = new ArrayList<>(List.of(MASTER, SHUFFLE));
    private final List<Daemon> daemons = new ArrayList<>();
    private final List<Received> results = new ArrayList<>();

    private void answers(PeerRole role, String name, long ahead, long expiry, Failure... failures) {
        daemons.add(new Daemon(role, name));
        results.add(new Received(new Result("id", role, name, 2, List.of(failures), expiry, ahead), ahead));
    }

    private Printout printout(boolean leads) {
        CheckReport report = new CheckReport();
        report.add(new Status(targets, daemons, results, leads, 0), 0);
        report.addOwn(new Result("id", PeerRole.CLIENT, "", 1, List.of(), YEAR, 0));
        return report.printout();
    }

    private static List<String> firstLines(Printout printout) {
        return printout.text().lines().filter(line -> !line.startsWith(" ")).toList();
    }

    @Test
    void aRightClusterPasses() {
        answers(PeerRole.MASTER, "a:7000", 0, YEAR);
        answers(PeerRole.WORKER, "w@b", 900, YEAR);
        Printout printout = printout(true);
        assertEquals("No problem in 5 connections from this host and 2 daemons.", printout.text());
        assertEquals(ExitCode.SUCCEEDED, printout.exit());
    }

    @Test
    void eachProblemIsNamedOnceWithThoseWhoHaveIt() {
        Failure closed = new Failure(SHUFFLE, Cause.CLOSED_PORT, "Nothing answers.");
        answers(PeerRole.MASTER, "a:7000", 0, YEAR / 100);
        answers(PeerRole.WORKER, "w@b", -120_000, YEAR, closed);
        answers(PeerRole.WORKER, "w@c", 0, YEAR, closed);
        targets.addAll(List.of(SHUFFLE, new Target(Port.STORAGE, "d:7001")));
        Printout printout = printout(false);
        assertEquals(
                List.of(
                        "Cannot reach the worker at b:7003 from worker w@b, worker w@c.",
                        "The certificate of master a:7000 is valid only until 1970-01-04T15:36:00Z.",
                        "The clock of worker w@b is 2 min behind the others.",
                        "No result came from storage d:7001.",
                        "Several workers announce b:7003.",
                        "No master that answers is the leader.",
                        "6 problems in 7 connections from this host and 3 daemons."),
                firstLines(printout));
        assertEquals(ExitCode.FAILED, printout.exit());
    }

    @Test
    void withoutAMasterItStillTellsWhatThisHostFinds() {
        CheckReport report = new CheckReport();
        Failure unknown = new Failure(MASTER, Cause.UNKNOWN_NAME, "It is not known.");
        report.addOwn(new Result("id", PeerRole.CLIENT, "", 1, List.of(unknown), null, 0));
        RondoException failure = assertThrows(RondoException.class, report::printout);
        assertTrue(
                failure.getMessage().contains("Cannot reach the master at a:7000 from this host."),
                failure::getMessage);
        assertEquals(ExitCode.NO_CLUSTER, ExitCode.of(failure));
    }

    @Test
    void aWorkerWithAFullDiskIsNamed() {
        CheckReport report = new CheckReport();
        report.addOwn(new Result("id", PeerRole.WORKER, "", 1, List.of(), YEAR, 0));
        report.addWorker("w@a", "a:7003", new WorkerHealth(null, 1L << 30, 8L << 30));
        report.addWorker("w@c", "c:7003", new WorkerHealth(null, 0, 0));
        assertEquals(ExitCode.SUCCEEDED, report.printout().exit());
        report.addWorker("w@b", "b:7003", new WorkerHealth(null, 4_096, 8L << 30));
        assertEquals(
                "The scratch disk of worker w@b is full: 4 KiB of 8 GiB are free.",
                firstLines(report.printout()).get(0));
        assertEquals(ExitCode.FAILED, report.printout().exit());
    }
}
