package io.rondo.base.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The load of this host. It is read from Linux directly, since loading JMX would delay the start of a job. */
public final class HostLoad {
    private HostLoad() {}

    /** The load average of the last minute for each processor; null if the system does not tell it. */
    public static Double perProcessor() {
        try {
            String averages = Files.readString(Path.of("/proc/loadavg"));
            return Double.parseDouble(averages.split(" ", 2)[0])
                    / Runtime.getRuntime().availableProcessors();
        } catch (IOException | NumberFormatException e) {
            return null;
        }
    }
}
