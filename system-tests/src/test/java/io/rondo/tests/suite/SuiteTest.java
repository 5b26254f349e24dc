package io.rondo.tests.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a script runs each test: {@code .ci/faults} those with the tag {@code faults}, and {@code .ci/full} all others. */
@Tag("slow")
class SuiteTest {
    private static final Path ROOT = TestSources.root();
    private static final Set<String> TAGS = Set.of("slow", "smoke", "full", "faults", "own-jvm");

    private static List<TestMethod> tests;
    private static Map<String, String> partsByFile;

    @BeforeAll
    static void findTestsAndParts() throws IOException, InterruptedException {
        tests = TestMethod.findAll(ROOT);
        assertFalse(tests.isEmpty());
        Process script = new ProcessBuilder(ROOT.resolve(".ci/full").toString(), "--list")
                .redirectErrorStream(true)
                .start();
        String list = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, script.waitFor(), list);
        partsByFile =
                list.lines().map(line -> line.split(" ", 2)).collect(Collectors.toMap(row -> row[1], row -> row[0]));
    }

    @Test
    void eachTestIsInAPartOrAnExperiment() throws IOException {
        Set<String> experiments = matches(".ci/faults", "(\\w+Test(?:#\\w+)?)");
        assertNone(
                test -> test.tags().contains("faults")
                        && !experiments.contains(test.className())
                        && !experiments.contains(test.toString()),
                "Name these tests in .ci/faults, or give them the tag full instead of faults");
        assertNone(
                test -> !test.tags().contains("faults") && !partsByFile.containsKey(test.file()),
                "End the names of these classes with Test, and give them a part in .ci/parts");
    }

    @Test
    void eachTestIsInAModuleOfTheBuild() throws IOException {
        Set<String> modules = matches("pom.xml", "<module>(.*)</module>");
        assertNone(test -> !modules.contains(test.module()), "Add the modules of these tests to pom.xml");
        Set<String> withoutProfile = matches("pom.xml", "(?m)^ {4}<module>(.*)</module>");
        assertNone(
                test -> !withoutProfile.contains(test.module()) && test.tags().isEmpty(),
                "./mvnw verify does not build the modules of these tests, so the gate runs them only with the tag slow");
    }

    @Test
    void tagsMeanWhatTheBuildExpects() {
        assertNone(test -> !TAGS.containsAll(test.tags()), "Use only the tags " + TAGS);
        assertNone(
                test -> test.tags().contains("smoke") && !test.tags().contains("full"),
                "A test with the tag smoke needs the tag full, which keeps it out of ./mvnw verify");
    }

    @Test
    void contributorsAreToldOfEachPart() throws IOException {
        assertEquals(
                Set.copyOf(partsByFile.values()),
                matches("CONTRIBUTING.md", "(?m)\\| `\\.ci/full ([a-z]+)` \\|"),
                "The table in CONTRIBUTING.md needs one row for each part");
    }

    private static void assertNone(Predicate<TestMethod> wrong, String advice) {
        assertEquals(
                List.of(),
                tests.stream().filter(wrong).map(TestMethod::toString).sorted().toList(),
                advice);
    }

    private static Set<String> matches(String file, String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(ROOT.resolve(file)))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }
}
