package io.rondo.tests.faults.machines;

import io.rondo.minicluster.Machines;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives one daemon a small disk, and another a clock that can be set, by libfaketime.
 *
 * @param disk the directory of the first; its mount is seen by that process only, and ends with it
 * @param clock a file with the offset of the second, such as {@code +10m}
 */
record TroubledMachines(Machines machines, Path disk, Path clock) implements Machines {
    static final String WITH_DISK = "storage-1";
    static final String WITH_CLOCK = "worker-1";

    @Override
    public String address(String daemon) {
        return machines.address(daemon);
    }

    @Override
    public List<String> command(String daemon, List<String> words) {
        List<String> before = switch (daemon) {
            case WITH_DISK ->
                List.of(
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        "mkdir \"$0\" && mount -t tmpfs -o size=1g,mode=700 disk \"$0\" && exec \"$@\"",
                        disk.toString());
            case WITH_CLOCK ->
                List.of(
                        "env",
                        "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1",
                        "FAKETIME_TIMESTAMP_FILE=" + clock,
                        "FAKETIME_CACHE_DURATION=1",
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0");
            default -> List.of();
        };
        return machines.command(
                daemon, Stream.concat(before.stream(), words.stream()).toList());
    }
}
