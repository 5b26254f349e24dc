package io.rondo.dfs.client;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.dfs.model.StorePath;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The open streams of one client of a connection. A client is a store, or one of Hadoop's {@code FileSystem} objects. Thread-safe.
 */
final class ClientStreams {
    /**
     * The inputs of the process, each with its path, since a copy may name one store by two connections. The map's monitor guards it.
     */
    private static final Map<ChunkedInput, String> INPUTS = Collections.synchronizedMap(new WeakHashMap<>());

    private final Object client;

    /** The outputs of the whole connection, each with its client. */
    private final Map<ClientOutput, Object> outputs;

    /** For a new connection. */
    ClientStreams() {
        this(new Object(), new ConcurrentHashMap<>());
    }

    private ClientStreams(Object client, Map<ClientOutput, Object> outputs) {
        this.client = client;
        this.outputs = outputs;
    }

    ClientStreams of(Object otherClient) {
        return new ClientStreams(otherClient, outputs);
    }

    void add(ClientOutput output) {
        outputs.put(output, client);
    }

    void remove(ClientOutput output) {
        outputs.remove(output);
    }

    static void add(ChunkedInput input, String path) {
        INPUTS.put(input, path);
    }

    /** Whether the file has been opened and not yet read, as a copy does with its source before it creates its target. */
    static boolean isAboutToRead(String path) {
        synchronized (INPUTS) {
            INPUTS.keySet().removeIf(input -> !input.isUnused());
            return !INPUTS.isEmpty() && INPUTS.containsValue(StorePath.of(path).toString());
        }
    }

    /** The client's outputs at or below a path, as far as it knows. */
    List<ClientOutput> at(String path) {
        if (outputs.isEmpty()) {
            return List.of();
        }
        String top = StorePath.of(path).toString();
        String below = top.equals("/") ? top : top + "/";
        return outputs.entrySet().stream()
                .filter(open -> open.getValue() == client)
                .map(Map.Entry::getKey)
                .filter(output -> output.path.equals(top) || output.path.startsWith(below))
                .toList();
    }

    void renamed(String from, String to) {
        for (ClientOutput output : at(from)) {
            output.path = StorePath.of(to)
                    + output.path.substring(StorePath.of(from).toString().length());
        }
    }

    List<ClientOutput> ofConnection() {
        return List.copyOf(outputs.keySet());
    }

    /** Throws the first failure, and warns of the others. It waits only once for a store that does not answer. */
    static void release(List<ClientOutput> outputs) {
        RondoException first = null;
        boolean answers = true;
        for (ClientOutput output : outputs) {
            try {
                if (answers) {
                    output.release();
                } else {
                    Warnings.give("The stream of " + output.path + " was left open, and its last bytes are lost.");
                }
            } catch (RondoException e) {
                answers = e.kind() != ErrorKind.RETRYABLE;
                if (first == null) {
                    first = e;
                } else {
                    Warnings.give(e.getMessage());
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
