package io.rondo.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.testing.s3.ObjectServer;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.DFSTestUtil;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the archive as a person who may only read it, at a path with a space, through links to its commands. */
@Tag("full")
class ArchiveTest {
    private static final boolean ROOT = System.getProperty("user.name").equals("root");
    private static final String VERSION = System.getProperty("archive").replaceAll(".*/rondo-|\\.tar\\.gz$", "");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\(([^):#\\s]+)(?:#([^)]+))?\\)");
    private static final Pattern JVM_WARNING = Pattern.compile("WARNING: |VM warning|\\[(warning|error) *]");

    @TempDir
    static Path directory;

    @BeforeAll
    static void install() throws Exception {
        String script = """
                mkdir 'my rondo' links home
                tar -xzf "$0" -C 'my rondo' --strip-components=1
                ln -s "$PWD/my rondo"/bin/* links
                for tool in mvn javac; do ln -s "$(type -P false)" links/$tool; done
                echo 'to be or not to be' >home/in
                chmod -R a-w 'my rondo'
                chmod a+rX . 'my rondo' links
                chmod -R a+rwX home
                """;
        output(new ProcessBuilder("bash", "-ec", script, System.getProperty("archive")).directory(directory.toFile()));
    }

    private static ProcessBuilder person(String script) {
        List<String> words = new ArrayList<>(
                ROOT ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups") : List.of());
        words.addAll(List.of("bash", "-ec", script));
        Path home = directory.resolve("home");
        ProcessBuilder process = new ProcessBuilder(words).directory(home.toFile());
        process.environment().clear();
        process.environment()
                .putAll(Map.of(
                        "PATH",
                        directory.resolve("links") + ":" + System.getenv("PATH"),
                        "HOME",
                        home.toString(),
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "RONDO_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1 -Duser.home=" + home));
        return process;
    }

    private static String output(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), text);
        return text;
    }

    private static void assertPrints(String part, String script) throws IOException, InterruptedException {
        String text = output(person(script));
        assertTrue(text.contains(part), text);
    }

    /** Waits until the minicluster says that it is ready. */
    private static String settingsOf(Process cluster) throws IOException {
        String ready = String.valueOf(cluster.inputReader().readLine());
        assertTrue(ready.startsWith("{\"state\":\"READY\""), ready);
        return ready.replaceAll(".*\"address\":\"([^\"]*)\".*", "rondo.cluster=$1");
    }

    @Test
    @Tag("smoke")
    void aJobRunsInItsOwnProcess() throws Exception {
        assertPrints("be\t2", "submit examples wordcount in out; cat out/part-*");
    }

    @Test
    void theQuickStartIsPreparedOnceAndUsed() throws Exception {
        output(person("settings"));
        assertFalse(output(person("settings")).contains("Preparing"));
        assertPrints("shared objects file", "RONDO_JAVA_OPTS=-Xlog:class+load settings | grep 'command.Command '");
    }

    @Test
    void aClusterSaysThatItIsReadyAndServesTheShell() throws Exception {
        Process cluster = person("exec minicluster --json 2>cluster.log").start();
        try {
            Files.writeString(directory.resolve("home/own"), settingsOf(cluster));
            assertPrints("not to be", "export RONDO_SETTINGS=own; fs -put in /in; fs -cat /in");
            String page = firstPage(Files.readString(directory.resolve("home/cluster.log")));
            assertTrue(page.contains("Rondo<small>" + VERSION + "</small>"), page);
        } finally {
            cluster.destroy();
            cluster.waitFor();
        }
    }

    private static String firstPage(String log) throws IOException, InterruptedException {
        Matcher url = Pattern.compile("Pages at (\\S+)").matcher(log);
        assertTrue(url.find(), log);
        return HttpClient.newBuilder()
                .cookieHandler(new CookieManager())
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build()
                .send(HttpRequest.newBuilder(URI.create(url.group(1))).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void itsRepositoryAlsoServesProjectsOfEarlierReleases() throws Exception {
        assertPrints("-authors.jar", "ls '../my rondo'/lib/repository/io/rondo/rondo-api/0.7.0-SNAPSHOT");
    }

    @Test
    void itAndEachOfItsOwnJarsHaveTheLicenceAndTheNotice() throws IOException {
        Path root = directory.resolve("my rondo");
        for (String name : List.of("LICENSE", "NOTICE", "SECURITY.md", "CHANGELOG.md")) {
            assertTrue(Files.exists(root.resolve(name)), name);
        }
        try (Stream<Path> files = Files.walk(root.resolve("lib"))) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().matches("rondo-.*(?<!-javadoc)\\.jar")) {
                    try (JarFile jar = new JarFile(file.toFile())) {
                        assertNotNull(jar.getEntry("META-INF/LICENSE"), file.toString());
                        assertNotNull(jar.getEntry("META-INF/NOTICE"), file.toString());
                    }
                }
            }
        }
    }

    @Test
    void itKnowsItsVersionAndCommit() throws Exception {
        assertPrints("rondo " + VERSION + " (", "rondo --version");
        String ofClone = output(new ProcessBuilder("../bin/rondo", "--version", "--json"));
        assertEquals(ofClone, output(person("rondo --version --json")));
    }

    @Test
    void aJobOnLocalFilesLoadsNoIntegration() throws Exception {
        output(person("RONDO_JAVA_OPTS+=' -Xlog:class+load:loaded' submit examples wordcount in plain"));
        String loaded = Files.readString(directory.resolve("home/loaded"));
        assertTrue(loaded.contains("io.rondo.examples.WordCount"));
        for (String integration : List.of("hadoop", "mapreduce", "s3", "iceberg", "excel", "orc", "drivers", "load")) {
            assertFalse(loaded.contains("/lib/" + integration + "/"), integration);
        }
    }

    @Test
    void theEngineForSparkNeedsNoBuild() throws Exception {
        assertTrue(output(person("\"$JAVA_HOME/bin/jar\" tf '../my rondo'/lib/spark/rondo-spark.jar | grep SparkMain"))
                .contains("io/rondo/spark/shared/SparkMain.class"));
    }

    @Test
    void aJobReadsABucket() throws Exception {
        try (ObjectServer server = new ObjectServer(ObjectServer.Kind.MINIO)) {
            String bucket = server.newBucket();
            server.put(bucket, "in/text", "to be or not to be");
            ProcessBuilder job = person("submit examples wordcount s3://" + bucket + "/in counts; cat counts/part-*");
            job.environment().putAll(server.environment());
            String printed = output(job);
            assertTrue(printed.contains("be\t2"), printed);
        }
    }

    @Test
    void aJobOfHadoopRuns() throws Exception {
        assertPrints("to be or not to be\t", """
                submit '../my rondo'/lib/mapreduce/hadoop-streaming-*.jar -input in -output streamed -mapper cat -reducer cat
                cat streamed/part-*
                """);
    }

    /** Libraries given with --libjars share the job's loader, as those in a fat jar do. */
    @Test
    void aJobKeepsItsOwnIcebergAvroJacksonAndDriver() throws Exception {
        Files.writeString(directory.resolve("home/Lake.java"), """
                import io.rondo.api.*;

                public class Lake implements Program {
                    record Row(long id) {}

                    public void define(Plan plan, Args args) {
                        var table = io.rondo.iceberg.Iceberg.jdbc("jdbc:sqlite:lake.db", "lake").table("a.b");
                        if (args.size() == 0) {
                            plan.read(Range.of(3, 1)).mapWithKey((id, none) -> new Row(id))
                                    .write(table.append(Row.class).creatingTable());
                        } else {
                            plan.read(table.read(Row.class)).write(Text.values(args.get(0)));
                        }
                        Object driver = java.util.ServiceLoader.load(java.sql.Driver.class).findFirst().get();
                        for (Class<?> own : java.util.List.of(driver.getClass(), org.apache.iceberg.Table.class)) {
                            if (own.getClassLoader() != Lake.class.getClassLoader()) {
                                throw new IllegalPlan(own + " is not the job's");
                            }
                        }
                    }
                }
                """);
        assertPrints("Row[id=0]\nRow[id=1]\nRow[id=2]\n", """
                mkdir libraries
                cp '../my rondo'/lib/{iceberg/*,engine/avro-*,engine/jackson-*,drivers/sqlite-*}.jar libraries
                jars=$(printf '%s,' libraries/*)
                submit --libjars "${jars%,}" Lake.java
                submit --libjars "${jars%,}" Lake.java rows
                cat rows/part-*
                """);
    }

    @Test
    void hdfsIsLoadedForAPathInAProgramsCode() throws Exception {
        String printed = useHdfs("hdfs", "");
        assertFalse(JVM_WARNING.matcher(printed).find(), printed);
    }

    /**
     * Runs {@link HdfsJob} in the submitting process and on daemons in processes of their own.
     *
     * @return all that the commands, daemons and tasks have printed
     */
    private static String useHdfs(String name, String exports) throws Exception {
        Configuration configuration = new Configuration();
        configuration.setBoolean("dfs.permissions.enabled", false);
        File data = directory.resolve("hdfs-" + name).toFile();
        try (MiniDFSCluster hdfs = new MiniDFSCluster.Builder(configuration, data).build()) {
            Path work = Files.createDirectory(directory.resolve("home/" + name));
            Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxrwxrwx"));
            DFSTestUtil.writeFile(hdfs.getFileSystem(), new org.apache.hadoop.fs.Path("/in"), "b\na\nb\n");
            pack(HdfsJob.class, work.resolve("job.jar"));
            String start = "cd " + name + "; " + exports;
            String job = " job.jar " + HdfsJob.class.getName() + " " + hdfs.getNameNodePort();
            String printed = output(person(start + "submit --json" + job + " /local"));
            Process cluster = person(start + "exec minicluster --processes --data data --json 2>cluster.log")
                    .start();
            try {
                Files.writeString(work.resolve("own"), settingsOf(cluster));
                printed += output(person(start + """
                        export RONDO_SETTINGS=own
                        id=$(submit --detach %s /remote)
                        jobs=$(type -P jobs)
                        "$jobs" wait "$id"
                        "$jobs" logs "$id"
                        fs -cat 'hdfs://localhost:%d/remote/text/part-*'
                        cat cluster.log data/logs/*.log
                        """.formatted(job, hdfs.getNameNodePort())));
            } finally {
                cluster.destroy();
                cluster.waitFor();
            }
            for (String output : List.of("/local", "/remote")) {
                var counts = new org.apache.hadoop.fs.Path(output + "/text/part-r-00000");
                assertEquals("a\t1\nb\t2\n", DFSTestUtil.readFile(hdfs.getFileSystem(), counts));
            }
            assertTrue(printed.contains("Hadoop's buffers have 4096 bytes"), printed);
            return printed;
        }
    }

    static void pack(Class<?> program, Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : program.getNestMembers()) {
                String file = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(file));
                try (InputStream in = type.getClassLoader().getResourceAsStream(file)) {
                    in.transferTo(out);
                }
            }
        }
    }

    /** Follows the fenced blocks: a source file, and a project that Maven builds and tests. */
    @Test
    void theReadmeLeadsToAJobOfOnesOwn() throws Exception {
        String readme = Files.readString(directory.resolve("my rondo/README.md"));
        Path home = directory.resolve("home");
        Files.writeString(home.resolve("WordCount.java"), blocks(readme, "java"));
        for (String line : blocks(readme, "sh").lines().toList()) {
            output(line.startsWith("mvn ") ? maven(line) : person("cd '../my rondo'; " + line));
        }
        String counts = Files.readString(home.resolve("words/part-r-00000"));
        assertTrue(counts.contains("\nLicense\t"), counts);
        assertEquals(counts, Files.readString(home.resolve("my-job/out/part-r-00000")));
        assertTrue(Files.readString(home.resolve("my-job/target/surefire-reports/myjob.WordCountClusterTest.txt"))
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"));
        assertTrue(Files.isExecutable(home.resolve("my-job/mvnw")));
        assertPrints(
                "io/rondo/api/Plan.java",
                "\"$JAVA_HOME/bin/jar\" tf '../my rondo'/lib/repository/io/rondo/rondo-api/" + VERSION
                        + "/*-sources.jar");
    }

    private static String blocks(String markdown, String language) {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(markdown)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    /** Runs as the user of this build, with the libraries of its local repository but none of Rondo's artifacts. */
    private static ProcessBuilder maven(String command) {
        String script = """
                mkdir -p m2/io
                trap 'rm -r m2' EXIT
                for path in "$0"/* "$0"/io/*; do
                  case ${path#"$0"} in /io | /io/rondo) ;; *) ln -s "$path" "m2${path#"$0"}" ;; esac
                done
                export HOME=$PWD/home MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dmaven.repo.local=$PWD/m2"
                """;
        return new ProcessBuilder("bash", "-ec", script + command, System.getProperty("localRepository"))
                .directory(directory.toFile());
    }

    @Test
    void noLinkIsDead() throws IOException {
        Path root = directory.resolve("my rondo");
        List<Path> pages;
        try (Stream<Path> files = Files.walk(root)) {
            pages = files.filter(file -> file.toString().endsWith(".md")).toList();
        }
        int links = 0;
        List<String> dead = new ArrayList<>();
        for (Path page : pages) {
            for (Matcher link = RELATIVE_LINK.matcher(Files.readString(page)); link.find(); links++) {
                Path target = page.resolveSibling(link.group(1)).normalize();
                if (!target.startsWith(root) || !Files.exists(target) || !hasHeading(target, link.group(2))) {
                    dead.add(root.relativize(page) + ": " + link.group());
                }
            }
        }
        assertEquals(List.of(), dead);
        assertTrue(links > 50);
    }

    private static boolean hasHeading(Path page, String anchor) throws IOException {
        return anchor == null
                || Files.readAllLines(page).stream()
                        .filter(line -> line.startsWith("#"))
                        .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", ""))
                        .anyMatch(heading -> heading.strip().replace(' ', '-').equals(anchor));
    }

    /** Maven resolves the archive's jars in one tree, where an exclusion on the way to Hadoop can hit the engine. */
    @Test
    void itHasTheLibrariesOfAClone() throws IOException {
        assertEquals(List.of(), missing("clients/cli", "engine"));
        assertEquals(List.of(), missing("dfs/hadoop", "engine", "hadoop"));
        assertEquals(List.of(), missing("integrations/mapreduce", "engine", "hadoop", "mapreduce"));
        assertEquals(List.of(), missing("integrations/s3", "engine", "s3"));
        assertEquals(List.of(), missing("integrations/iceberg", "engine", "iceberg", "s3"));
        assertEquals(List.of(), missing("integrations/excel", "engine", "excel", "hadoop"));
        assertEquals(List.of(), missing("integrations/orc", "engine", "orc", "hadoop", "iceberg"));
        assertEquals(List.of(), missing("integrations/drivers", "drivers"));
    }

    @Test
    void anIntegrationHasNoLibraryOfAnother() throws IOException {
        assertEquals(List.of(), surplus("dfs/hadoop", "hadoop"));
        assertEquals(List.of(), surplus("integrations/mapreduce", "mapreduce"));
        assertEquals(List.of(), surplus("integrations/s3", "s3"));
        assertEquals(List.of(), surplus("integrations/iceberg", "iceberg"));
        assertEquals(List.of(), surplus("integrations/excel", "excel"));
        assertEquals(List.of(), surplus("integrations/orc", "orc"));
        assertEquals(List.of(), surplus("integrations/drivers", "drivers"));
        assertEquals(List.of(), surplus("examples/load", "load"));
    }

    private static List<String> surplus(String module, String integration) throws IOException {
        List<String> needed = libraries(module);
        try (Stream<Path> files = Files.list(directory.resolve("my rondo/lib/" + integration))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar") && !needed.contains(name))
                    .filter(jar -> !Files.exists(Path.of("..", module, "target", jar)))
                    .toList();
        }
    }

    private static List<String> libraries(String module) throws IOException {
        String classPath = Files.readString(Path.of("..", module, "target/runtime.classpath"));
        return Stream.of(classPath.split(File.pathSeparator))
                .map(jar -> Path.of(jar).getFileName().toString())
                .toList();
    }

    private static List<String> missing(String module, String... directories) throws IOException {
        Path lib = directory.resolve("my rondo/lib");
        return libraries(module).stream()
                .filter(jar -> Stream.of(directories).noneMatch(name -> Files.exists(lib.resolve(name + "/" + jar))))
                .toList();
    }

    @Test
    void eachLibraryIsThereOnceWithItsLicence() throws IOException {
        String listed = Files.readString(directory.resolve("my rondo/licenses/THIRD-PARTY.txt"));
        try (Stream<Path> files = Files.walk(directory.resolve("my rondo/lib"))) {
            List<String> jars = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar") && !name.startsWith("rondo-"))
                    .toList();
            assertEquals(jars.stream().distinct().toList(), jars);
            assertTrue(jars.size() > 50);
            for (String jar : jars) {
                assertTrue(listed.contains("\n" + jar.replaceFirst("(-(linux|osx|windows)-.*)?\\.jar", " ")), jar);
                assertFalse(jar.matches("(junit|jqwik|mockito).*"), jar);
            }
        }
    }

    @Test
    void theBillOfMaterialsHasEachLibrary() throws IOException {
        Set<String> components = Pattern.compile("\"purl\" ?: \"pkg:maven/[^/]+/([^@]+)@([^?\"]+)")
                .matcher(Files.readString(directory.resolve("my rondo/licenses/bom.cdx.json")))
                .results()
                .map(purl -> purl.group(1) + "-" + purl.group(2))
                .collect(Collectors.toSet());
        try (Stream<Path> files = Files.walk(directory.resolve("my rondo/lib"))) {
            assertEquals(
                    List.of(),
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".jar") && !name.startsWith("rondo-"))
                            .map(jar -> jar.replaceFirst("(-(linux|osx|windows)-.*)?\\.jar", ""))
                            .filter(library -> !components.contains(library))
                            .toList());
        }
    }
}
