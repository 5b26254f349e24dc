package io.rondo.minicluster.command;

import io.rondo.minicluster.Machines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Runs daemons that ignore Ctrl-C, which a terminal sends to all of them at once. They thus outlast the {@link RemainingJobs},
 * and the minicluster stops them afterwards.
 */
final class ShieldedDaemons implements Machines {
    private final Machines machines;

    /** @param stoppedByCommand whether the command has got far enough to stop the daemons itself */
    ShieldedDaemons(Machines machines, BooleanSupplier stoppedByCommand) {
        this.machines = machines;
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!stoppedByCommand.getAsBoolean()) {
                ProcessHandle.current().children().forEach(ProcessHandle::destroy);
            }
        }));
    }

    @Override
    public String address(String daemon) {
        return machines.address(daemon);
    }

    @Override
    public List<String> command(String daemon, List<String> words) {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", daemon));
        command.addAll(machines.command(daemon, words));
        return command;
    }
}
