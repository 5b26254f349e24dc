package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The work of {@code bin/lib/launch.sh} before it starts a JVM. */
@Timeout(60)
class LaunchScriptTest {
    private static final String UNLIMITED = "9223372036854771712";

    @TempDir
    Path directory;

    private Process bash(String commands) throws IOException {
        return new ProcessBuilder("bash", "-c", ". ../../bin/lib/launch.sh; " + commands, "bash", directory.toString())
                .start();
    }

    private void write(String file, String text) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text + "\n");
    }

    private int heap() throws IOException, InterruptedException {
        return heap("nproc() { echo 2; }");
    }

    private int heap(String machine) throws IOException, InterruptedException {
        Process bash = bash(machine + "; heap_megabytes \"$1\"");
        String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, bash.waitFor());
        return Integer.parseInt(output.strip());
    }

    @Test
    void theHeapIsAQuarterOfTheMachine() throws Exception {
        write("proc/meminfo", "MemTotal:        4194304 kB");
        assertEquals(1024, heap());
        write("proc/meminfo", "MemTotal:      419430400 kB");
        assertEquals(2048, heap());
    }

    @Test
    void aMacIsAskedForItsMemory() throws Exception {
        String machine = "nproc() { false; }; getconf() { echo 16; }; ";
        assertEquals(16 << 10, heap(machine + "sysctl() { [ \"$*\" = '-n hw.memsize' ] && echo $((64 << 30)); }"));
        assertEquals(2 << 10, heap(machine + "sysctl() { false; }"));
    }

    @Test
    void theHeapGrowsWithTheProcessorsThatTheJvmMayUse() throws Exception {
        write("proc/meminfo", "MemTotal:       67108864 kB");
        assertEquals(8 << 10, heap("nproc() { echo 8; }"));
        assertEquals(16 << 10, heap("RONDO_JAVA_OPTS=-XX:ActiveProcessorCount=32"));
        assertEquals(24 << 10, heap("nproc() { echo 96; }"));
        write("sys/fs/cgroup/cpu.max", "350000 100000");
        assertEquals(4 << 10, heap("nproc() { echo 96; }"));
        write("sys/fs/cgroup/cpu.max", "max 100000");
        assertEquals(31 << 10, heap("nproc() { echo 256; }"));
    }

    @Test
    void theMemoryLimitOfControlGroupsVersion1IsUsed() throws Exception {
        write("proc/meminfo", "MemTotal:       16777216 kB");
        write("proc/self/cgroup", "5:cpu,cpuacct:/docker/1f\n4:memory:/docker/1f\n0::/");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", UNLIMITED);
        assertEquals(2048, heap());
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "" + (2L << 30)); // the limit as a container sees it
        assertEquals(512, heap());
    }

    @Test
    void theLowestLimitOfAllParentGroupsIsUsedInVersion2() throws Exception {
        write("proc/meminfo", "MemTotal:       16777216 kB");
        write("proc/self/cgroup", "0::/machine/pod/task");
        write("sys/fs/cgroup/machine/pod/task/memory.max", "max");
        assertEquals(2048, heap());
        write("sys/fs/cgroup/machine/memory.max", "" + (3L << 30));
        assertEquals(768, heap());
        write("sys/fs/cgroup/machine/pod/memory.max", "" + (400L << 20));
        assertEquals(200, heap()); // half of it, since the JVM needs memory besides its heap
    }

    @Test
    void aPreloadedIntegrationIsOnTheClassPathAndHasAnArchiveOfItsOwn() throws Exception {
        write("lib/s3/rondo-s3.jar", "");
        write("lib/engine/rondo-engine.jar", "");
        Process bash = bash("JAVA_HOME='" + System.getProperty("java.home") + "'; " + """
                root=$1 jars=$1/lib installed=1
                make_class_archive() { : >"$1/classes.aot"; }
                show() { prepare; echo "${classpath//"$root"/} ${archive#"$root"}"; }
                (preload missing; show)
                (preload s3; show)
                show
                is_writable() { false; } # as in an image
                (preload s3; show)
                echo changed >"$jars/s3/rondo-s3.jar"
                (preload s3; show)
                """);
        assertEquals(
                List.of(
                        "/lib/engine/rondo-engine.jar /.rondo/classes.aot",
                        "/lib/engine/rondo-engine.jar:/lib/s3/rondo-s3.jar /.rondo/with-s3/classes.aot",
                        "/lib/engine/rondo-engine.jar /.rondo/classes.aot",
                        "/lib/engine/rondo-engine.jar:/lib/s3/rondo-s3.jar /.rondo/with-s3/classes.aot",
                        "/lib/engine/rondo-engine.jar /.rondo/classes.aot"),
                bash.inputReader().lines().toList());
        assertEquals(0, bash.waitFor());
    }

    @Test
    void theJarsHaveOneOrderOnEachFileSystemAndInEachLocale() throws Exception {
        for (String jar : List.of("b", "a_z", "C", "a-z", "ab")) {
            write("engine/" + jar + ".jar", "");
        }
        Process bash = bash(
                "LC_ALL=en_US.UTF-8; cd \"$1\"; jars=. classpath=; add_to_classpath engine; echo \"${classpath//.\\/engine\\//}\"");
        assertEquals("C.jar:a-z.jar:a_z.jar:ab.jar:b.jar", bash.inputReader().readLine());
        assertEquals(0, bash.waitFor());
    }

    @Test
    void tmpdirCountsOnlyWhereJavasDirectoryIsUnusable() throws Exception {
        Process bash = bash("""
                cd "$1"
                show() { (TMPDIR=$2 common_flags=(none); follow_tmpdir "$1"; printf '%s\\n' "${common_flags[@]: -1}" | sed "s|$PWD||"); }
                show . other
                show missing 'my tmp'
                show missing /dev/null/tmp
                show missing ''
                """);
        assertEquals(
                List.of("none", "-Djava.io.tmpdir=/my tmp", "none", "none"),
                bash.inputReader().lines().toList());
        assertEquals(0, bash.waitFor());
        assertTrue(Files.isDirectory(directory.resolve("my tmp")) && Files.notExists(directory.resolve("other")));
    }

    /** Runs commands in an installation whose java is a shim for the JDK in $JDK, and whose ls is as poor as BusyBox's. */
    private List<String> behindShim(String commands) throws Exception {
        write("lib/engine/rondo-engine.jar", "");
        write("shims/bin/java", """
                #!/bin/sh
                echo "    java.home = /jdk-$JDK" >&2
                echo "openjdk version \\"$JDK.0.1\\"" >&2
                for word; do
                  case $word in -XX:AOTCacheOutput=*) echo "$JAVA_TOOL_OPTIONS $*" >"${word#*=}" ;; esac
                done
                """);
        Process bash = bash("""
                root=$1 jars=$1/lib installed=1 JAVA_HOME=$1/shims
                chmod +x "$JAVA_HOME/bin/java"
                ls() { echo 'ls: invalid option' >&2 && false; }
                start() { (export JDK=$1; prepare 2>&1; echo "${archive##*/}") | cut -d ' ' -f 1 | xargs; }
                """ + commands);
        List<String> lines = bash.inputReader().lines().toList();
        assertEquals(0, bash.waitFor());
        return lines;
    }

    @Test
    void theClassArchiveFollowsTheJdkBehindAShim() throws Exception {
        assertEquals(
                List.of("Preparing classes.aot", "classes.aot", "Preparing classes.aot"),
                behindShim("start 25; start 25; start 26"));
    }

    @Test
    void anOlderJavaIsRefused() throws Exception {
        String said = behindShim("(export JDK=17; prepare 2>&1) || true").get(0);
        assertTrue(said.contains("is Java 17, and Rondo needs 25 or newer"), said);
    }

    @Test
    void aClassArchiveThatWasCutOrChangedIsMadeAgain() throws Exception {
        assertEquals(Collections.nCopies(3, "Preparing classes.aot"), behindShim("""
                start 25
                cd "$root/.rondo"
                echo cut >classes.aot && touch -r classes.of classes.aot
                start 25
                touch -t 200001010000 classes.of
                start 25
                """));
    }

    @Test
    void anAotCacheIsMadeWithoutMachineCodeAndWithoutTheUsersOptions() throws Exception {
        behindShim("export JAVA_TOOL_OPTIONS=-javaagent:mine.jar; start 25");
        String options = Files.readString(directory.resolve(".rondo/classes.aot"));
        assertTrue(options.contains("-XX:-AOTAdapterCaching") && !options.contains("mine.jar"), options);
    }

    /** The lock is released when its holder is killed. */
    @Test
    void aCommandContinuesWhenTheBuildItWaitsForIsKilled() throws Exception {
        String locked = "lock \"$1\"; echo locked; read -r _";
        Process first = bash(locked);
        assertEquals("locked", first.inputReader().readLine());
        Process second = bash(locked);
        try (BufferedReader told = second.errorReader()) {
            assertEquals("Another command is building; waiting for it.", told.readLine());
            first.destroyForcibly();
            assertEquals("locked", second.inputReader().readLine());
        } finally {
            second.destroyForcibly();
        }
    }

    /** A service file that has moved to another module would stay in the jar of the first, and name a missing class. */
    @Test
    void aCloneIsBuiltAfreshOnceAResourceIsGone() throws Exception {
        write("one/src/main/resources/META-INF/services/Hook", "Provider");
        write("pom.xml", "<version>2.0</version>");
        write("one/target/rondo-one-2.0.jar", "");
        write("one/target/runtime.classpath", "");
        Process bash = bash("JAVA_HOME='" + System.getProperty("java.home") + "'; " + """
                root=$1
                is_current() { false; }
                maven_build() { if [[ " $* " == *' clean '* ]]; then echo afresh; else echo incremental; fi; }
                build engine one
                build engine one
                mv "$root/one/src" "$root/two"
                build engine one
                build engine one
                """);
        assertEquals(
                List.of("incremental", "incremental", "afresh", "incremental"),
                bash.inputReader().lines().toList());
        assertEquals(0, bash.waitFor());
    }

    @Test
    void onlyTheJarsOfThisVersionAreTakenFromABuild() throws Exception {
        write("pom.xml", "<version>2.0</version>");
        for (String jar : List.of("-2.0", "", "-0.1.0-SNAPSHOT", "-2.0-sources", "-2.0-javadoc")) {
            write("target/rondo-s3" + jar + ".jar", "");
        }
        Files.createFile(directory.resolve("target/runtime.classpath"));
        Process bash = bash("root=$1; cd \"$1\"; copy_jars target lib lib lib; LC_ALL=C ls lib");
        assertEquals(
                List.of("rondo-s3-2.0.jar", "rondo-s3.jar"),
                bash.inputReader().lines().toList());
        assertEquals(0, bash.waitFor());
    }

    @Test
    void thePinnedMavenIsUsedUnlessItsWrapperCannotFetchIt() throws Exception {
        write("mvnw", "#!/bin/sh\n[ -z \"$OFFLINE\" ] && echo pinned \"$@\"");
        write("path/mvn", "#!/bin/sh\necho installed \"$@\"");
        Process bash = bash("""
                root=$1 PATH=$1/path:$PATH
                chmod +x "$1/mvnw" "$1/path/mvn"
                OFFLINE= maven package
                OFFLINE=1 maven package
                """);
        assertEquals(
                List.of("pinned package", "installed package"),
                bash.inputReader().lines().toList());
        assertEquals(0, bash.waitFor());
    }

    @Test
    void aFailureIsADocumentWithJson() throws Exception {
        ProcessBuilder submit = new ProcessBuilder("../../bin/submit", "--json");
        submit.environment().put("JAVA_HOME", "/no\"\n\\where");
        Process process = submit.start();
        String document = process.inputReader().readLine();
        assertEquals(2, process.waitFor());
        assertTrue(document.startsWith("{\"state\":\"REFUSED\"") && document.contains("/no\\\" \\\\where"), document);
    }
}
