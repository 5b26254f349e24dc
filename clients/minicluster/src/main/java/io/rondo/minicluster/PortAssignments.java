package io.rondo.minicluster;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** The ports of a cluster's daemons, by name. Each is chosen once and kept in a file. */
final class PortAssignments {
    /** The system gives higher ports to outgoing connections, which could take one while its daemon is down. */
    private static final int END_PORT = 32_768;

    private static final int FIRST_PORT = 12_000;
    private static final int MAX_TRIES = 100;

    private final Path file;
    private final Properties ports = new Properties();

    PortAssignments(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file)) {
                ports.load(reader);
            }
        }
    }

    Set<String> names() {
        return ports.stringPropertyNames();
    }

    /** Chooses a free port for a daemon that has none. */
    void assign(String name) throws IOException {
        for (int tries = 1; !ports.containsKey(name); tries++) {
            int port = ThreadLocalRandom.current().nextInt(FIRST_PORT, END_PORT);
            try {
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                if (!ports.containsValue(Integer.toString(port))) {
                    ports.setProperty(name, Integer.toString(port));
                }
            } catch (BindException taken) {
                if (tries > MAX_TRIES) {
                    throw taken;
                }
            }
        }
    }

    int of(String name) {
        return Integer.parseInt(ports.getProperty(name));
    }

    void save() throws IOException {
        try (Writer writer = Files.newBufferedWriter(file)) {
            ports.store(writer, "The ports of this minicluster's daemons");
        }
    }
}
