package io.rondo.cli.source;

import io.rondo.jobmaster.client.submit.Artifacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** A digest of all that the compiler's classes and messages depend on. */
final class CompilationKey {
    private final MessageDigest digest;

    private CompilationKey() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /**
     * Empty if it is not certain what the compiler reads.
     *
     * @param libraries count by their contents, since they may be temporary copies
     * @param own the rest of the class path, which is too large to be read
     */
    static Optional<String> of(List<SourceFile> sources, List<Path> libraries, List<Path> own, List<String> options) {
        CompilationKey key = new CompilationKey();
        key.add("java", System.getProperty("java.home"), System.getProperty("java.runtime.version"));
        key.add("options", String.join("\n", options));
        for (SourceFile source : sources) {
            key.add("source", source.getName(), source.getCharContent(false).toString());
        }
        try {
            for (Path library : libraries) {
                if (namesOtherJars(library)) {
                    return Optional.empty();
                }
                key.add("library", library.getFileName().toString(), Artifacts.sha256(library));
            }
            for (Path entry : own) {
                key.addTree(entry);
            }
        } catch (IOException | UncheckedIOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
        return Optional.of(HexFormat.of().formatHex(key.digest.digest()));
    }

    private static boolean namesOtherJars(Path library) throws IOException {
        try (JarFile jar = new JarFile(library.toFile(), false)) {
            Manifest manifest = jar.getManifest();
            return manifest != null && manifest.getMainAttributes().containsKey(Attributes.Name.CLASS_PATH);
        }
    }

    private void addTree(Path root) throws IOException {
        if (addState(root)) {
            try (Stream<Path> files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : files.sorted().toList()) {
                    addState(file);
                }
            }
        }
    }

    /**
     * Returns whether it is a directory. The jars of all installations have the same time of modification, so this takes
     * the time of the inode's last change, which nobody can set.
     */
    private boolean addState(Path file) throws IOException {
        Map<String, Object> state = Files.readAttributes(file, "unix:size,ino,ctime,isDirectory");
        add(
                file.toString(),
                state.get("size").toString(),
                state.get("ino").toString(),
                Long.toString(((FileTime) state.get("ctime")).to(TimeUnit.NANOSECONDS)));
        return (Boolean) state.get("isDirectory");
    }

    private void add(String... parts) {
        StringBuilder text = new StringBuilder();
        for (String part : parts) {
            text.append(part.length()).append(':').append(part);
        }
        digest.update(text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
