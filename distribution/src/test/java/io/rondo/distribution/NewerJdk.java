package io.rondo.distribution;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the newest JDK after 17 where Linux and macOS install them; {@code -Drondo.jdk=HOME} names another. */
final class NewerJdk {
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d+)");

    private NewerJdk() {}

    static Optional<Path> find() throws IOException {
        String named = System.getProperty("rondo.jdk");
        if (named != null) {
            return Optional.of(Path.of(named));
        }
        Path newest = null;
        int highest = 17;
        for (String parent : List.of("/usr/lib/jvm", "/Library/Java/JavaVirtualMachines")) {
            File[] installed = new File(parent).listFiles();
            for (File one : installed == null ? new File[0] : installed) {
                for (Path home : List.of(one.toPath(), one.toPath().resolve("Contents/Home"))) {
                    int version = version(home);
                    if (version > highest) {
                        highest = version;
                        newest = home;
                    }
                }
            }
        }
        return Optional.ofNullable(newest);
    }

    /** Returns 0 if this is no JDK. */
    private static int version(Path home) throws IOException {
        Path release = home.resolve("release");
        Matcher version = VERSION.matcher(Files.isReadable(release) ? Files.readString(release) : "");
        return version.find() ? Integer.parseInt(version.group(1)) : 0;
    }
}
