package io.rondo.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The archive and a JRE below {@code /opt}, built as the manual says, and containers from them. Mount and user namespaces stand in
 * for a runtime. A container shares this machine's programs and network.
 */
final class Image {
    /** Makes the present directory the root of a container, with the machine's programs. */
    private static final String ROOT = """
            mount -t tmpfs none root
            cd root
            mkdir opt tmp work old
            for name in bin sbin lib lib64 usr etc dev proc sys; do
              if [ -L /$name ]; then cp -P /$name .; elif [ -d /$name ]; then mkdir $name; mount --rbind /$name $name; fi
            done
            for name in usr etc; do mount -o remount,bind,ro $name; done
            """;

    private static final String ENTER = """
            "$(PATH=$PATH:/usr/sbin:/sbin type -P pivot_root)" . old
            umount -l /old
            cd /work
            """;

    private final Path directory;

    /** What a script has printed on both streams. */
    record Result(int exit, String printed) {
        String ofSuccess() {
            assertEquals(0, exit, printed);
            return printed;
        }
    }

    /** Skips the test if namespaces are not allowed, or this Java cannot make a JRE. */
    Image(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Files.createDirectory(directory.resolve("root"));
        Result probe = start(ROOT + ENTER + "unshare --user --map-user=54321 true");
        assumeTrue(probe.exit() == 0, "mount and user namespaces are not allowed: " + probe.printed());
        Path java = Path.of(System.getProperty("java.home"));
        assumeTrue(Files.isExecutable(java.resolve("bin/jlink")), "this Java has no jlink");

        String manual = Files.readString(Path.of("../docs/operate/containers.md"));
        String jlink = manual.substring(manual.indexOf("    jlink ")).split("\n\n", 2)[0];
        String unpack = """
                mkdir -p image/rondo
                tar -xzf "$1" -C image/rondo --strip-components=1 --exclude=spark --exclude=repository --exclude=client
                PATH=$2/bin:$PATH
                """;
        start(unpack + jlink.replace("/opt/", "image/"), System.getProperty("archive"), java.toString())
                .ofSuccess();
        start(ROOT + "mount --bind ../image opt\n" + ENTER + "settings").ofSuccess();
    }

    /**
     * Runs a script in {@code /work} of a new container, whose root is read-only and on another file system than the image was built on.
     * Its user has no account and no home.
     *
     * @param work mounted as {@code /work}
     * @param tmpOptions of the mount of {@code /tmp}
     * @param workOptions of the mount of {@code /work}
     */
    Result run(Path work, String tmpOptions, String workOptions, String script)
            throws IOException, InterruptedException {
        String mounts = """
                cp -pR ../image/. opt
                mount -t tmpfs -o "$2" none tmp
                mount --bind "$1" work
                mount -o "remount,bind,$3" work
                """;
        String become = """
                mount -o remount,bind,ro /
                exec unshare --user --map-user=54321 --map-group=54321 bash -ec "$4"
                """;
        return start(ROOT + mounts + ENTER + become, work.toString(), tmpOptions, workOptions, script);
    }

    private Result start(String script, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                "env", "unshare", "--user", "--map-root-user", "--mount", "bash", "-ec", script, "bash");
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/opt/rondo/bin:/usr/bin:/bin", "JAVA_HOME", "/opt/java"));
        Process process =
                builder.directory(directory.toFile()).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), printed);
    }
}
