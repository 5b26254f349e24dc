package io.rondo.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.command.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Copies to symbolic links, mounts, and the directories of a container's image. */
@Tag("full")
class OutputPlacesTest {
    private static final String MOUNTS = """
            mount -t tmpfs none "$0" && cd "$0"
            mkdir -p volume/out bind/out source file outer/out/inner image/out upper work root
            touch file/out.csv source.csv outer/out/_SUCCESS image/out.csv
            mount -t tmpfs none volume/out
            mount -t tmpfs none outer/out/inner
            mount --bind source bind/out
            mount --bind source.csv file/out.csv
            mount -t overlay none -o userxattr,lowerdir=image,upperdir=upper,workdir=work root
            exec "$@"
            """;

    @TempDir
    Path directory;

    /** Copies one row, and returns the command's document. */
    private static String copy(ExitCode expected, String mode, String row, Path output) throws IOException {
        Path input = Files.writeString(Files.createTempFile("row", ".csv"), "id,item\n1," + row + "\n");
        PrintStream before = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, UTF_8));
        try {
            List<String> words = new ArrayList<>(List.of("--json", mode, input.toString(), output.toString()));
            if (!output.toString().endsWith(".csv")) {
                words.addAll(0, List.of("--format", "csv"));
            }
            assertEquals(expected, new CopyCommand().execute(words.toArray(String[]::new)), () -> out.toString(UTF_8));
            return out.toString(UTF_8);
        } finally {
            System.setOut(before);
            Files.delete(input);
        }
    }

    private static List<Path> below(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.sorted().toList();
        }
    }

    private static List<String> rows(Path output) throws IOException {
        List<String> rows = new ArrayList<>();
        for (Path file : below(output)) {
            rows.addAll(Files.isRegularFile(file) ? Files.readAllLines(file) : List.of());
        }
        return rows.stream().filter(row -> !row.equals("id,item")).sorted().toList();
    }

    private static void assertWritten(String mode, String row, Path output, String... rows) throws IOException {
        copy(ExitCode.SUCCEEDED, mode, row, output);
        assertEquals(List.of(rows), rows(output.toRealPath()));
    }

    private static void assertRefused(String mode, Path output, String cause) throws IOException {
        List<Path> before = below(output.getParent());
        String document = copy(ExitCode.BAD_USE, mode, "refused", output);
        assertTrue(document.contains("output-unusable") && document.contains(cause), document);
        assertEquals(before, below(output.getParent()));
    }

    @Test
    void aLinkIsFollowed() throws IOException {
        Path shared = Files.createDirectory(directory.resolve("shared"));
        Path link = Files.createSymbolicLink(directory.resolve("out"), Path.of("shared/prices"));
        assertWritten("--overwrite", "a", link, "1,a");
        assertWritten("--overwrite", "b", link, "1,b");
        assertWritten("--append", "c", link, "1,b", "1,c");
        assertTrue(Files.exists(shared.resolve(".prices.rondo-ids")), "all names share the list of loads");
        Path file = Files.createSymbolicLink(directory.resolve("out.csv"), shared.resolve("one.csv"));
        assertWritten("--overwrite", "a", file, "1,a");
        assertWritten("--overwrite", "b", file, "1,b");
        assertTrue(Files.isSymbolicLink(link) && Files.isSymbolicLink(file));
    }

    @Test
    void aLinkInThePlaceOfAMovedOutputDoesNotHideItsLoads() throws IOException {
        Path out = directory.resolve("out");
        assertWritten("--append", "a", out, "1,a");
        Files.createSymbolicLink(out, Files.move(out, directory.resolve("moved")));
        assertRefused("--append", out, "Move that list to");
        Files.move(directory.resolve(".out.rondo-ids"), directory.resolve(".moved.rondo-ids"));
        assertWritten("--append", "b", out, "1,a", "1,b");
    }

    @Test
    void aLinkThatLeadsNowhereIsRefused() throws IOException {
        Path loop = directory.resolve("loop");
        assertRefused("--overwrite", Files.createSymbolicLink(loop, loop), "loop of links");
        Path link = Files.createSymbolicLink(directory.resolve("out"), Path.of("unmounted/out"));
        assertRefused("--overwrite", link, "there is no directory");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void whatLinuxWillNotRenameIsRefusedWithAWayOn() throws Exception {
        Path top = Files.createDirectory(directory.resolve("top")).toRealPath();
        assumeTrue(mounted(top, "true").waitFor() == 0, "needs unshare, and the right to mount in a namespace");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String home = "-Duser.home=" + System.getProperty("user.home");
        Process child = mounted(top, java, home, "-cp", System.getProperty("java.class.path"), Mounted.class.getName());
        try {
            assertEquals(0, child.waitFor(), Files.readString(directory.resolve("log")));
        } finally {
            child.destroyForcibly();
        }
    }

    private Process mounted(Path top, String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of("env", "unshare", "-rm", "sh", "-ec", MOUNTS, top.toString()));
        words.addAll(List.of(command));
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    /** Runs among the mounts. */
    static final class Mounted {
        private Mounted() {}

        public static void main(String[] args) throws IOException {
            Path top = Path.of("").toAbsolutePath();
            for (String name : List.of("volume/out", "bind/out", "root/out")) {
                Path advised = top.resolve(name).resolve("result");
                assertRefused("--overwrite", top.resolve(name), "such as " + advised);
                assertRefused("--append", top.resolve(name), "such as " + advised);
                assertWritten("--overwrite", "a", advised, "1,a");
                assertWritten("--overwrite", "b", advised, "1,b");
                assertWritten("--append", "c", advised, "1,b", "1,c");
            }
            assertRefused("--overwrite", top.resolve("file/out.csv"), "is a mounted file");
            assertRefused("--overwrite", top.resolve("outer/out"), "holds the mount point");
            assertWritten("--overwrite", "a", top.resolve("root/out.csv"), "1,a");
            System.exit(0);
        }
    }
}
