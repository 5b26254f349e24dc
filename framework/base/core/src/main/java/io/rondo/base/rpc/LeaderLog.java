package io.rondo.base.rpc;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Outage;
import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a daemon's log which leader it calls, and when there is none; see {@link LeaderWait} for commands. One serves all clients of a process. */
public final class LeaderLog {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLog.class);

    /** Finding the leader takes some refused calls. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final String leader;
    private final Outage outage;
    private final LeaderWait wait;
    private final AtomicReference<Address> last = new AtomicReference<>();

    /** @param leader begins the lines: "The jobmaster" */
    public LeaderLog(String leader) {
        this.leader = leader;
        this.outage = new Outage(LOG, leader, GRACE, Clock.SYSTEM);
        this.wait = new LeaderWait(leader);
    }

    /** Notes a reply. */
    public void answered(Address address) {
        available();
        if (!address.equals(last.getAndSet(address))) {
            LOG.info("{} is {}", leader, address);
        }
    }

    /** Notes a failed call. A leader that refuses a request is available. */
    public void failed(Address address, RondoException failure) {
        if (failure.is(ErrorCode.NOT_LEADER)) {
            unavailable(address + " answers, but does not lead");
        } else if (failure.is(ErrorCode.UNREACHABLE)
                || failure.is(ErrorCode.DEADLINE_EXCEEDED)
                || failure.is(ErrorCode.SUSPENDED)
                || failure.is(ErrorCode.HANDSHAKE_FAILED)
                || failure.is(ErrorCode.VIEW_UNREADABLE)
                || failure.is(ErrorCode.JOURNAL_UNREADABLE)) {
            unavailable(failure.getMessage());
        } else if (failure.kind() == ErrorKind.USER && address.equals(last.get())) {
            available();
        }
    }

    private void available() {
        outage.succeeded();
        wait.answered();
    }

    private void unavailable(String why) {
        outage.failed(why);
        wait.failed(why);
    }
}
