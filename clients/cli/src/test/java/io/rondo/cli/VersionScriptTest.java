package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --version} in each form that Rondo comes in, on a small repository with the real scripts. */
@Tag("full")
class VersionScriptTest {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath();

    @TempDir
    Path directory;

    private String commit;

    private String sh(String script) throws Exception {
        Process process = new ProcessBuilder("bash", "-ec", script, ROOT.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
        return printed.strip();
    }

    @BeforeEach
    void makeClone() throws Exception {
        Files.writeString(directory.resolve("pom.xml"), "<version>1.2</version>\n<version>3</version>\n");
        commit = sh("""
                cp -R "$0/bin" "$0/.gitattributes" .
                git init -q 2>/dev/null
                git add .
                git -c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -qm a
                git rev-parse HEAD""");
    }

    @Test
    void everyCommandOfACloneKnowsItsCommitAndItsChanges() throws Exception {
        String expected = "rondo 1.2 (commit " + commit + ")";
        assertEquals(expected, sh("for one in bin/*; do if [ -f $one ]; then $one --version; fi; done | uniq"));
        assertEquals(expected, sh("ln -s bin/rondo link; ./link jobs --version"));
        assertEquals("rondo 1.2 (commit " + commit + ", modified)", sh("echo >>pom.xml; bin/rondo --version"));
    }

    @Test
    void anInstallationRepeatsWhatTheCloneSaid() throws Exception {
        assertEquals(
                "{\"version\":\"1.2\",\"commit\":\"" + commit + "\",\"modified\":true}",
                sh(
                        "echo >>pom.xml; mkdir a; cp -R bin a; bin/rondo --version >a/VERSION; a/bin/rondo --version --json"));
    }

    @Test
    void aSourceTreeKnowsItsCommitOnlyIfGitExportedIt() throws Exception {
        assertEquals(
                "rondo 1.2 (commit " + commit + ")",
                sh("mkdir a; git archive HEAD | tar -x -C a; a/bin/rondo --version"));
        assertEquals("rondo 1.2 (commit unknown)", sh("mkdir b; cp -R bin pom.xml b; b/bin/rondo --version"));
    }
}
