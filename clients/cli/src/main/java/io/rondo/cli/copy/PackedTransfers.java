package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Brings the transfers to the job: as an argument, or in a jar if they would crowd its description. */
public final class PackedTransfers {
    private static final int MAX_ARGUMENT = 4_000;

    /** Every packed text has a comma. */
    private static final String RESOURCE = "rondo-copy.transfers";

    private final String text;

    public PackedTransfers(List<Transfer> transfers) {
        this.text = Transfer.pack(transfers);
    }

    public boolean needsJar() {
        return text.length() > MAX_ARGUMENT;
    }

    String argument() {
        return needsJar() ? RESOURCE : text;
    }

    public Path writeJar(Path directory) throws IOException {
        Path jar = directory.resolve("transfers.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(RESOURCE));
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    static List<Transfer> unpack(String argument) {
        if (!argument.equals(RESOURCE)) {
            return Transfer.unpack(argument);
        }
        try (InputStream in = Thread.currentThread().getContextClassLoader().getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IllegalPlan("The list of the copy's tables has ended with its command. Run bin/copy again.");
            }
            return Transfer.unpack(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
