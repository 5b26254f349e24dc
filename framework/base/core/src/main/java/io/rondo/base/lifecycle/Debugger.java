package io.rondo.base.lifecycle;

import java.lang.management.ManagementFactory;

/** The agent through which a debugger stops this process. */
public final class Debugger {
    private static final boolean PRESENT = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));

    private Debugger() {}

    /** Whether this JVM was started with the agent, even if no debugger has attached yet. */
    public static boolean isPresent() {
        return PRESENT;
    }
}
