package io.rondo.minicluster;

import java.util.List;

/**
 * Chooses where the daemons of a {@link ProcessCluster} run. A daemon is named like its process: zookeeper, storage-N,
 * master-N or worker-N.
 */
public interface Machines {
    /** The address where a daemon listens and the others reach it. */
    String address(String daemon);

    /** Wraps a daemon's command so that it runs on the daemon's machine. */
    List<String> command(String daemon, List<String> words);

    /** Runs all daemons on this machine, at one address. */
    static Machines here(String address) {
        return new Machines() {
            @Override
            public String address(String daemon) {
                return address;
            }

            @Override
            public List<String> command(String daemon, List<String> words) {
                return words;
            }
        };
    }
}
