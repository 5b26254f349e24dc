package io.rondo.minicluster;

import io.rondo.base.net.ReservedPorts;
import io.rondo.base.security.PrivateFiles;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;

/** The ports of a cluster's daemons, by name. Each is chosen once and kept in a file. */
final class PortAssignments {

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
        while (!ports.containsKey(name)) {
            String port = Integer.toString(ReservedPorts.next());
            if (!ports.containsValue(port)) { // those from the file are not reserved
                ports.setProperty(name, port);
            }
        }
    }

    /** Reserves the port that a daemon had before. If that is taken, returns 0 for any port, and keeps it for next time. */
    int reserve(String name) throws IOException {
        if (!ports.containsKey(name)) {
            assign(name);
            save();
            return of(name);
        }
        try {
            return ReservedPorts.reserve(of(name));
        } catch (BindException taken) {
            return 0;
        }
    }

    int of(String name) {
        return Integer.parseInt(ports.getProperty(name));
    }

    void save() throws IOException {
        PrivateFiles.makeDirectories(file.getParent());
        try (Writer writer = Files.newBufferedWriter(file)) {
            ports.store(writer, "The ports of this minicluster's daemons");
        }
    }
}
