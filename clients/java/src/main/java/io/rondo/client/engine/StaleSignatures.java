package io.rondo.client.engine;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/**
 * The signature files of a library that was unpacked into a fat jar. They describe the library's manifest and not the
 * jar's, so Java refuses every class and resource of that jar. A jar whose signature fits its manifest stays as it is.
 */
public final class StaleSignatures {
    private static final Pattern SIGNATURE_FILE = Pattern.compile("(?i)SIG-.*|.*\\.(SF|RSA|DSA|EC)");

    private StaleSignatures() {}

    /** False too for what is no readable jar, which is reported where it is loaded. */
    public static boolean occurIn(Path jar) {
        if (!Files.isRegularFile(jar)) {
            return false;
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            JarEntry manifest = file.getJarEntry(JarFile.MANIFEST_NAME);
            if (manifest != null) {
                file.getInputStream(manifest).close(); // opening the first entry checks all signature files
            }
            return false;
        } catch (SecurityException stale) {
            return true;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Copies a jar without its signature files. The other entries are not compressed again. */
    public static void copyWithout(Path jar, Path copy) throws IOException {
        Path partial = Files.createDirectories(copy.getParent()).resolve(copy.getFileName() + ".partial");
        try (var out = Files.newOutputStream(partial)) {
            Files.copy(jar, out); // the copy must be writable, also if the jar is not
        }
        try (FileSystem entries = FileSystems.newFileSystem(partial)) {
            for (Path signature : signatureFiles(entries)) {
                Files.delete(signature);
            }
        }
        Files.move(partial, copy, StandardCopyOption.ATOMIC_MOVE);
    }

    private static List<Path> signatureFiles(FileSystem entries) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(entries.getPath("META-INF"))) {
            for (Path file : files) {
                if (Files.isRegularFile(file)
                        && SIGNATURE_FILE.matcher(file.getFileName().toString()).matches()) {
                    found.add(file);
                }
            }
        }
        return found;
    }
}
