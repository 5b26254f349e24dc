package io.rondo.worker.shuffle;

import io.rondo.base.rpc.ThisHost;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** What the attempts of a job in one process have learned about its map outputs and their workers. Thread-safe. */
public final class JobLocations {
    private final Map<Integer, StageLocations> stages = new ConcurrentHashMap<>();
    private final Predicate<String> here;

    /** The workers on this host whose files this process cannot read. */
    final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    public JobLocations() {
        this(new ThisHost()::is);
    }

    /** @param here whether a host name or address is this host */
    public JobLocations(Predicate<String> here) {
        this.here = here;
    }

    StageLocations of(ShuffleReader.Wanted wanted) {
        return stages.computeIfAbsent(
                wanted.stage(), stage -> new StageLocations(wanted.reader().job(), stage, wanted.tasks()));
    }

    boolean isThisHost(String host) {
        return here.test(host);
    }
}
