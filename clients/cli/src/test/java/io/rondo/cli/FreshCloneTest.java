package io.rondo.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A newcomer's first commands, in a copy of the sources, as a build must not touch the classes of this test. */
@Tag("full")
class FreshCloneTest {
    private static final String KILL = "timeout -s KILL 3 ";

    @TempDir
    static Path directory;

    private static Path clone;

    @BeforeAll
    static void copySources() throws Exception {
        linkLocalRepository();
        clone = Files.createDirectories(directory.resolve("a clone"));
        succeed(
                Path.of("../.."),
                "tar --exclude=target --exclude=.rondo --exclude=./.git -cf - . | tar -xf - -C '" + clone + "'");
    }

    /** The user's local repository without Rondo's artifacts, so that the ones of a test never get there. */
    private static void linkLocalRepository() throws IOException {
        Path users =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        Path own = Files.createDirectories(directory.resolve("m2/io")).getParent();
        for (String group : List.of("", "io")) {
            try (Stream<Path> below = Files.list(users.resolve(group))) {
                for (Path path : (Iterable<Path>) below::iterator) {
                    String name = path.getFileName().toString();
                    if (!name.equals("io") && !name.equals("rondo")) {
                        Files.createSymbolicLink(own.resolve(group).resolve(name), path);
                    }
                }
            }
        }
    }

    @AfterAll
    static void unlink() throws IOException {
        try (Stream<Path> all = Files.walk(directory, 3)) {
            for (Path link : all.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    private static ProcessBuilder bash(Path where, String command) {
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", command).directory(where.toFile());
        bash.environment()
                .put(
                        "MAVEN_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms1g -Xmn600m -Dmaven.repo.local="
                                + directory.resolve("m2"));
        bash.environment().put("RONDO_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Duser.home=" + directory);
        bash.environment().remove("RONDO_USER_HOME"); // or other tests' commands would find its minicluster
        return bash.redirectErrorStream(true);
    }

    private static String succeed(Path where, String command) throws IOException, InterruptedException {
        Process process = bash(where, command).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), command + "\n" + output);
        return output;
    }

    /** The page on Spark is left out, since it would fetch Spark. */
    @Test
    void theReadmeAndThenTheGuideCanBeFollowed() throws Exception {
        follow("README.md");
        List<String> pages = Pattern.compile("guide/(?!spark)[\\w-]+\\.md")
                .matcher(Files.readString(clone.resolve("docs/README.md")))
                .results()
                .map(MatchResult::group)
                .toList();
        assertFalse(pages.isEmpty());
        for (String page : pages) {
            follow("docs/" + page);
        }
    }

    /** Checking a jar's signature takes longer than a small job. */
    @Test
    void aCommandLoadsNoClassOfASignedJar() throws Exception {
        String loaded = succeed(clone, "RONDO_JAVA_OPTS=-Xlog:class+load bin/settings");
        assertTrue(loaded.contains("io.rondo.cli.SettingsCommand"));
        assertFalse(loaded.contains("org.bouncycastle"));
    }

    private static void follow(String page) throws Exception {
        List<PageSteps.Step> steps = PageSteps.of(Files.readString(clone.resolve(page)));
        assertFalse(steps.isEmpty(), page);
        Process cluster = null;
        String address = "";
        try {
            for (PageSteps.Step step : steps) {
                if (step instanceof PageSteps.Save save) {
                    Files.writeString(clone.resolve(save.file()), save.text());
                } else if (step instanceof PageSteps.Run run && run.command().startsWith("bin/minicluster")) {
                    cluster = bash(clone, "exec " + run.command()).start();
                    address = addressOf(cluster);
                } else if (step instanceof PageSteps.Run run && run.command().startsWith(KILL)) {
                    assertShown(run, killWhileRunning(run.command().substring(KILL.length())));
                } else if (step instanceof PageSteps.Run run && !run.command().startsWith("./mvnw verify")) {
                    assertShown(run, succeed(clone, run.command().replace("ADDRESS", address)));
                }
            }
        } finally {
            if (cluster != null) {
                cluster.destroy();
                cluster.waitFor();
            }
        }
    }

    private static String addressOf(Process cluster) {
        return cluster.inputReader()
                .lines()
                .filter(line -> line.startsWith("ready "))
                .findFirst()
                .orElseThrow()
                .substring("ready ".length());
    }

    /** Waits for the job to run and not for the page's seconds, so that the machine's speed does not matter. */
    private static String killWhileRunning(String command) throws IOException, InterruptedException {
        Process process = bash(clone, "exec " + command).start();
        StringBuilder printed = new StringBuilder();
        try {
            var lines = process.inputReader().lines().iterator();
            while (printed.indexOf(" running: ") < 0 && lines.hasNext()) {
                printed.append(lines.next()).append('\n');
            }
        } finally {
            process.destroyForcibly();
        }
        assertEquals(137, process.waitFor(), command + "\n" + printed);
        return printed.toString();
    }

    private static void assertShown(PageSteps.Run run, String printed) {
        if (run.shown().contains("…\n")) {
            String[] parts = run.shown().split("…\n", -1);
            String pattern = Stream.of(parts).map(Pattern::quote).collect(Collectors.joining("(?s:.*)"));
            assertTrue(printed.matches(pattern), run.command() + "\n" + printed);
        } else if (!run.shown().isEmpty()) {
            assertEquals(run.shown(), printed, run.command());
        }
    }

    /** Runs the commands that {@code bin/new-job} prints. */
    @Test
    void aNewProjectBuildsRunsAndTests() throws Exception {
        String output = succeed(clone, "bin/new-job '../my first-job'");
        List<String> commands = output.lines()
                .filter(line -> line.startsWith("  "))
                .map(String::strip)
                .toList();
        assertEquals(3, commands.size(), output);

        succeed(clone, commands.get(0));
        succeed(clone, commands.get(1));
        Path project = directory.resolve("my first-job");
        assertTrue(Files.readString(project.resolve("out/part-r-00000")).contains("WordCount`,\t"));

        // Maven would warn if a mirror refuses its list of prefixes.
        String tests = succeed(clone, commands.get(2) + " -B -Daether.remoteRepositoryFilter.prefixes=false");
        assertTrue(tests.contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0"), tests);
        String others = tests.replaceAll("\u001b\\[[0-9;]*m", "").replaceAll("(?m)^\\[INFO].*$", "");
        assertEquals(
                "The steps of WordCount:\nStateless, since the code keeps nothing: map at WordCount.java:15, fold at WordCount.java:15",
                others.strip(),
                "JobDriver prints its verdicts, and the engine logs nothing");

        String ofAnEarlierRelease = succeed(project, "./mvnw -B test -Drondo.version=0.7.0-SNAPSHOT");
        assertTrue(ofAnEarlierRelease.contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0"), ofAnEarlierRelease);

        succeed(project, "mvn -B -q dependency:build-classpath -DincludeScope=compile -Dmdep.outputFile=seen");
        String seen = Files.readString(project.resolve("seen"));
        List<Path> jars = Stream.of(seen.split(":")).sorted().map(Path::of).toList();
        assertEquals(
                List.of("rondo-api", "rondo-client", "rondo-formats", "rondo-iceberg", "rondo-jdbc"),
                jars.stream()
                        .map(jar -> jar.getFileName().toString().replaceFirst("-[0-9].*", ""))
                        .toList());
        assertTrue(jars.stream().allMatch(jar -> jar.toString().contains("-SNAPSHOT/")), seen);
        try (JarFile jar = new JarFile(jars.get(0).toFile())) {
            assertEquals(
                    0,
                    jar.stream()
                            .filter(entry -> entry.getName().matches("io/rondo/(plan|engine)/.*"))
                            .count());
        }
    }

    @Test
    void aNewProjectsPackageIsValidWhateverItsDirectoryIsCalled() throws Exception {
        for (String[] name : new String[][] {{"42 Wörter", "job42wrter"}, {"new", "jobnew"}, {"日本", "job"}}) {
            succeed(directory, "'a clone/bin/new-job' '" + name[0] + "'");
            Path source = directory.resolve(name[0]).resolve("src/main/java/" + name[1] + "/WordCount.java");
            assertTrue(Files.readString(source).startsWith("package " + name[1] + ";"), name[0]);
        }
    }
}
