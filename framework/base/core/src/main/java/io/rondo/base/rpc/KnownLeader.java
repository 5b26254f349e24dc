package io.rondo.base.rpc;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.util.Optional;

/**
 * The address of a leader as far as a client knows it. The client reports the result of each call, and a daemon that
 * does not lead redirects it with the error {@code not-leader}, whose message is the leader's address. Thread-safe.
 */
public final class KnownLeader {
    private volatile Address address;

    /** Empty if the client must ask any daemon. */
    public Optional<Address> address() {
        return Optional.ofNullable(address);
    }

    /** A daemon answered as the leader. */
    public void answered(Address by) {
        address = by;
    }

    /** A call failed: follows a redirect, and forgets a leader that does not answer. */
    public void failed(Address asked, RondoException failure) {
        if (failure.is(ErrorCode.NOT_LEADER) && !failure.getMessage().isEmpty()) {
            Address redirected = Address.parse(failure.getMessage());
            // A daemon that names itself has just lost its term or not yet begun it, so the others are asked.
            address = redirected.equals(asked) ? null : redirected;
        } else if (asked.equals(address)) {
            address = null;
        }
    }
}
