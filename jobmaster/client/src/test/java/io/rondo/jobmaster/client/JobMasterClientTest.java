package io.rondo.jobmaster.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.RpcServices;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.ListJobs;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobMasterClientTest {
    private static final JobList NONE = new JobList(List.of(), List.of(), false, "");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final InProcessNetwork network = new InProcessNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private Address master(Supplier<JobList> answer) {
        RpcServices services = new RpcServices()
                .on(ClientProtocol.LIST, (request, caller) -> CompletableFuture.completedFuture(answer.get()));
        return network.serve(new Address(Address.IN_PROCESS, 0), services).address();
    }

    private JobList list(Duration timeout, Address... masters) {
        return new JobMasterClient(List.of(masters), network).call(ClientProtocol.LIST, new ListJobs(1, ""), timeout);
    }

    @Test
    void followsTheHintOfAMasterThatDoesNotLead() {
        Address leader = master(() -> NONE);
        Address standby = master(() -> {
            throw RondoException.retryable(ErrorCode.NOT_LEADER, leader.toString());
        });
        assertEquals(NONE, list(TIMEOUT, standby));
    }

    @Test
    void asksTheNextWhenOneDoesNotAnswer() {
        Address gone = new Address(Address.IN_PROCESS, 999);
        assertEquals(NONE, list(TIMEOUT, gone, master(() -> NONE)));
    }

    /** A call to a machine that is lost takes longer than many timeouts. */
    @Test
    void asksEachMasterEvenIfOneOfThemUsesUpTheTime() {
        Address gone = new Address(Address.IN_PROCESS, 999);
        assertEquals(NONE, list(Duration.ZERO, gone, gone, master(() -> NONE)));
    }

    @Test
    void asksOtherMastersWhenTheHintIsOutdated() {
        AtomicInteger asked = new AtomicInteger();
        Address standby = master(() -> {
            if (asked.incrementAndGet() == 1) {
                throw RondoException.retryable(ErrorCode.NOT_LEADER, "local:999");
            }
            return NONE; // elected meanwhile
        });
        assertEquals(NONE, list(TIMEOUT, standby));
    }

    @Test
    void waitsLongerForAnElectionThanForSilence() {
        Duration timeout = Duration.ofSeconds(1);
        long elected = System.nanoTime() + timeout.toNanos() * 3 / 2;
        Address master = master(() -> {
            if (System.nanoTime() < elected) {
                throw RondoException.retryable(ErrorCode.NOT_LEADER, "");
            }
            return NONE;
        });
        assertEquals(NONE, list(timeout, master, new Address(Address.IN_PROCESS, 999)));
    }

    @Test
    void throwsARefusalAtOnce() {
        Address master = master(() -> {
            throw RondoException.user(ErrorCode.NO_SUCH_JOB, "There is none.");
        });
        RondoException refusal = assertThrows(RondoException.class, () -> list(TIMEOUT, master));
        assertEquals("no-such-job", refusal.code());
    }

    @Test
    void distinguishesSilenceFromAMissingLeader() {
        Duration none = Duration.ZERO;
        RondoException silence =
                assertThrows(RondoException.class, () -> list(none, new Address(Address.IN_PROCESS, 999)));
        assertEquals("no-cluster", silence.code());
        assertTrue(silence.getMessage().startsWith("No cluster answers"), silence.getMessage());
        Address standby = master(() -> {
            throw RondoException.retryable(ErrorCode.NOT_LEADER, "");
        });
        RondoException leaderless = assertThrows(RondoException.class, () -> list(none, standby));
        assertEquals("no-cluster", leaderless.code());
        assertTrue(leaderless.getMessage().contains("no leading jobmaster"), leaderless.getMessage());
    }

    @Test
    void aCallEndsWhenItsThreadIsInterrupted() {
        Thread.currentThread().interrupt();
        RondoException end =
                assertThrows(RondoException.class, () -> list(TIMEOUT, new Address(Address.IN_PROCESS, 999)));
        assertTrue(Thread.interrupted());
        assertEquals("interrupted", end.code());
    }

    @Test
    void showsWhyTheLeaderRefusedUntilTheTimeout() {
        Address leader = master(() -> {
            throw RondoException.retryable("journal-full", "The journal is full.");
        });
        Address gone = new Address(Address.IN_PROCESS, 999);
        assertEquals(
                "journal-full",
                assertThrows(RondoException.class, () -> list(Duration.ZERO, leader, gone))
                        .code());
    }
}
