package io.rondo.base.net;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.RepeatLimit;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.base.text.Excerpt;
import io.rondo.base.time.Clock;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs who was refused and why: once in five minutes for each host and reason, so that no stranger hides the others.
 */
public final class RefusalLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final RepeatLimit REPEATS = new RepeatLimit(1, Duration.ofMinutes(5), Clock.SYSTEM);

    /** A caller can vary the reason, for example by the paths that it asks for. */
    private static final RepeatLimit OF_HOST = new RepeatLimit(20, Duration.ofMinutes(1), Clock.SYSTEM);

    private static final Set<String> CODES = Set.of(
            "forbidden",
            ErrorCode.NOT_AUTHENTICATED.text(),
            ErrorCode.ACCESS_DENIED.text(),
            ErrorCode.WRONG_VERSION.text());
    private static final int MAX_CHARS = 400;

    private RefusalLog() {}

    /** Logs the failure of a request if it is due to who the caller is, or to its version. */
    public static void failed(SocketAddress remote, Throwable failure) {
        RondoException reason = RpcFailures.toRondoException(failure);
        if (CODES.contains(reason.code())) {
            refused(remote, reason.getMessage());
        }
    }

    /** @param remote null if it is not known */
    public static void refused(SocketAddress remote, String why) {
        String caller = remote instanceof InetSocketAddress known ? "A caller at " + known.getHostString() : "A caller";
        String reason = Excerpt.shortened(String.valueOf(why).replace("The caller is refused: ", ""), MAX_CHARS);
        REPEATS.pass(caller + reason.replaceAll("\\d+", ""))
                .ifPresent(same -> OF_HOST.pass(caller)
                        .ifPresent(others ->
                                LOG.warn("{} was refused: {}{}", caller, reason, RepeatLimit.note(same + others))));
    }
}
