package io.rondo.cli.source;

import io.rondo.base.security.PrivateFiles;
import io.rondo.client.engine.ReproducibleJar;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what the compiler made and printed, in one file for each {@link CompilationKey}. A file appears in one step and
 * is read whole, so processes share the directory without locks. One that is damaged, or that another user could have
 * written, counts as missing, and a failure to keep one is no error.
 */
final class CompilationCache {
    private static final Logger LOG = LoggerFactory.getLogger(CompilationCache.class);

    /** What a file takes on a disk at least, which bounds their number. */
    static final int BLOCK = 4096;

    /** Writes classes into a directory, and returns warnings. */
    interface Compilation {
        String into(Path classes) throws IOException;
    }

    private final Path directory;
    private final long capacity;

    /** @param capacity in bytes; beyond it, the files that were used longest ago are removed */
    CompilationCache(Path directory, long capacity) {
        this.directory = directory;
        this.capacity = capacity;
    }

    /**
     * Has the effect of the compilation, and runs it only if its result is not kept.
     *
     * @param classes an empty directory that this process has made
     */
    String compile(String key, Compilation compilation, Path classes) throws IOException {
        UserPrincipal user = Files.getOwner(classes);
        Optional<byte[]> kept = find(key, user);
        if (kept.isPresent()) {
            return unpack(kept.get(), classes);
        }
        String warnings = compilation.into(classes);
        try {
            keep(key, pack(key, warnings, classes), user);
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("The compiled classes cannot be kept in {}: {}", directory, e.toString());
        }
        return warnings;
    }

    private Optional<byte[]> find(String key, UserPrincipal user) {
        Path file = directory.resolve(key);
        try {
            if (isPrivate(directory, user) && isPrivate(file, user) && Files.size(file) <= capacity) {
                byte[] bytes = Files.readAllBytes(file);
                if (bytes.length >= Long.BYTES && ByteBuffer.wrap(bytes).getLong() == checksum(key, bytes)) {
                    file.toFile().setLastModified(System.currentTimeMillis());
                    return Optional.of(bytes);
                }
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("No compiled classes are taken from {}: {}", file, e.toString());
        }
        return Optional.empty();
    }

    private static boolean isPrivate(Path path, UserPrincipal user) throws IOException {
        PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
        return attributes.owner().equals(user)
                && !attributes.permissions().contains(PosixFilePermission.GROUP_WRITE)
                && !attributes.permissions().contains(PosixFilePermission.OTHERS_WRITE);
    }

    private void keep(String key, byte[] bytes, UserPrincipal user) throws IOException {
        PrivateFiles.makeDirectories(directory);
        if (bytes.length <= capacity && isPrivate(directory, user)) {
            PrivateFiles.write(directory.resolve(key), bytes);
            trim();
        }
    }

    /** What a killed process has left half written goes the same way. */
    private void trim() throws IOException {
        record Used(File file, long time) {}
        File[] files = directory.toFile().listFiles();
        List<Used> latestFirst = Stream.of(files == null ? new File[0] : files)
                .map(file -> new Used(file, file.lastModified()))
                .sorted(Comparator.comparingLong(Used::time).reversed())
                .toList();
        long total = 0;
        for (Used used : latestFirst) {
            total += Math.max(BLOCK, used.file().length());
            if (total > capacity) {
                Files.deleteIfExists(used.file().toPath());
            }
        }
    }

    /** A checksum, the warnings, and the name and bytes of each class. */
    private static byte[] pack(String key, String warnings, Path classes) throws IOException {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(buffer);
        out.writeLong(0);
        write(out, warnings.getBytes(StandardCharsets.UTF_8));
        for (Map.Entry<String, Path> file : ReproducibleJar.filesOf(classes).entrySet()) {
            out.writeUTF(file.getKey());
            write(out, Files.readAllBytes(file.getValue()));
        }
        byte[] bytes = buffer.toByteArray();
        ByteBuffer.wrap(bytes).putLong(checksum(key, bytes));
        return bytes;
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String unpack(byte[] bytes, Path classes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        in.skipNBytes(Long.BYTES);
        String warnings = new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
        while (in.available() > 0) {
            Path file = classes.resolve(in.readUTF());
            Files.createDirectories(file.getParent());
            Files.write(file, in.readNBytes(in.readInt()));
        }
        return warnings;
    }

    private static long checksum(String key, byte[] bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(key.getBytes(StandardCharsets.UTF_8));
        checksum.update(bytes, Long.BYTES, bytes.length - Long.BYTES);
        return checksum.getValue();
    }
}
