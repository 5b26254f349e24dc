package io.rondo.tests.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The list of commands, and completion in real shells. */
class RondoCommandTest {
    @TempDir
    Path directory;

    private static String script(String shell) throws Exception {
        return Commands.run(0, "rondo completion " + shell).path("script").asText();
    }

    private static String refusal(String line) throws Exception {
        return Commands.run(2, line).at("/failure/message").asText();
    }

    @Test
    void everyCommandOfBinIsListed() throws Exception {
        Set<String> listed = new TreeSet<>(Commands.run(0, "rondo").findValuesAsText("name"));
        listed.add("rondo");
        assertEquals(new TreeSet<>(Commands.names()), listed);
    }

    @Test
    void aMistypedCommandGetsASuggestion() throws Exception {
        assertEquals("Unknown command sumbit. Did you mean submit?", refusal("rondo sumbit --quiet A.java"));
        assertEquals("Unknown command mini. Did you mean minicluster?", refusal("rondo help mini"));
        assertEquals("Unknown command frobnicate.", refusal("rondo frobnicate"));
        assertEquals("Name an action: completion bash|zsh.", refusal("rondo completion"));
    }

    /** These commands have parsers of their own, so their flags are listed by hand. */
    @ParameterizedTest
    @CsvSource({"fs, output, \\t\\[(-\\w+)", "benchmark, help, (?m)^ +(--[a-z-]+)"})
    void completionKnowsTheFlagsOfTheHelp(String command, String field, String flag) throws Exception {
        String script = script("bash");
        int start = script.indexOf("'rondo " + command + " -')");
        String offers = script.substring(start, script.indexOf(";;", start));
        List<String> flags = Pattern.compile(flag)
                .matcher(Commands.run(0, command + " --help").path(field).asText())
                .results()
                .map(found -> found.group(1))
                .toList();
        assertFalse(flags.isEmpty());
        flags.forEach(one -> assertTrue(offers.contains("'" + one + ":"), one));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rondo se                                        | settings secrets
            rondo help mi                                   | minicluster
            'rondo ring --cluster a:1 safemode '            | enter leave
            rondo jobs queue l                              | list load
            rondo jobs list --st                            | --state --stack-trace
            'rondo jobs show '                              | ''
            rondo submit --engine=s                         | spark
            rondo submit -D rondo.reduce                    | rondo.reducers=
            rondo submit e                                  | examples edges.java
            rondo submit -D a=b examples tera               | teragen terasort teravalidate
            rondo submit A.java --qu                        | ''
            rondo show --format p                           | parquet
            rondo fs -mk                                    | -mkdir
            """)
    void bashCompletes(String line, String expected) throws Exception {
        Files.createFile(directory.resolve("edges.java"));
        String test = "COMP_LINE=$1 COMP_POINT=${#1}; _rondo; echo \"${COMPREPLY[*]}\"";
        assertEquals(expected, run("bash", test, line));
    }

    /** Where only files may stand, the script has no replies, and leaves bash's own completion on. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({"rondo show e, ''", "rondo jobs show e, +o default"})
    void bashCompletesFilesItself(String line, String options) throws Exception {
        String test = "compopt() { echo \"$*\"; }; COMP_LINE=$1 COMP_POINT=${#1}; _rondo; echo \"${COMPREPLY[*]}\"";
        assertEquals(options, run("bash", test, line));
    }

    @Tag("full")
    @Test
    void zshFindsTheSameOffers() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/bin/zsh")), "zsh is not installed");
        String test = "_rondo_offers '' ring --cluster a:1 $1; print ${offers%%:*}";
        assertEquals("enter leave", run("zsh", test, "safemode"));
    }

    private String run(String shell, String test, String argument) throws Exception {
        Path script = Files.writeString(directory.resolve("script"), "compdef() { :; }\n" + script(shell) + test);
        Process process = new ProcessBuilder(shell, script.toString(), argument)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
        return printed.strip();
    }
}
