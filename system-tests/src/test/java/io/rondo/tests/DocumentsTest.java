package io.rondo.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that all files, headings, classes, members and settings that the documents link to or name exist. */
class DocumentsTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");

    /** A page as a message, a script or a comment names it, optionally with a heading. */
    private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md(?:#[\\w-]+)?");

    /** A fenced block, an indented line, or code within a line. */
    private static final Pattern CODE = Pattern.compile("(?m)^```[^`]*^```|^ {4}.*$|`(?:[^`\n]|\n(?!\n))+`");

    private static final Pattern PATH = Pattern.compile("(?<![\\w./@-])"
            + "(?:bin|docs|\\.ci|framework|coordination|dfs|jobmaster|commit|worker|clients|integrations|examples|distribution"
            + "|system-tests)/[\\w./-]*\\w");

    /** A class name, optionally with a member. */
    private static final Pattern TYPE =
            Pattern.compile("(?<![\\w./-]|-XX:)([A-Z]\\w*[a-z]\\w*+)(?:[.#](\\w++))?(?![/…-])");

    private static final Pattern SETTING = Pattern.compile("(?<![\\w./])rondo\\.[a-z][a-z.-]*[a-z]");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*");

    private static final Map<Path, String> DOCUMENTS = new TreeMap<>();
    /** The code of all classes by simple name, without comments. */
    private static final Map<String, String> CLASSES = new HashMap<>();

    private static String code;
    private static Set<String> words;

    @BeforeAll
    static void read() throws IOException {
        Path root = TestSources.root();
        for (Path directory : List.of(root, root.resolve("docs"), root.resolve("distribution"))) {
            for (Path document : files(directory, directory.endsWith("docs") ? 2 : 1, ".md")) {
                DOCUMENTS.put(document, Files.readString(document));
            }
        }
        for (Path source : files(root, Integer.MAX_VALUE, ".java")) {
            String name = source.getFileName().toString().replace(".java", "");
            CLASSES.merge(name, COMMENT.matcher(Files.readString(source)).replaceAll(""), String::concat);
        }
        code = String.join("\n", CLASSES.values());
        String alerts = Files.readString(root.resolve("distribution/deploy/monitoring/alerts.yml"));
        words = Pattern.compile("\\w+")
                .matcher(code + alerts)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static List<Path> files(Path directory, int depth, String ending) throws IOException {
        return TestSources.filesBelow(directory).stream()
                .filter(path -> path.toString().endsWith(ending)
                        && directory.relativize(path).getNameCount() <= depth)
                .toList();
    }

    @Test
    void linksLeadToFilesAndHeadings() {
        Set<String> broken = new TreeSet<>();
        DOCUMENTS.forEach((document, text) -> LINK.matcher(text)
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.matches("[a-z]+:.*") && !leadsSomewhere(document, link))
                .forEach(link -> broken.add(document.getFileName() + ": " + link)));
        assertFalse(DOCUMENTS.isEmpty());
        assertEquals(Set.of(), broken);
    }

    @Test
    void messagesScriptsAndAlertsNamePagesThatExist() throws IOException {
        Path root = TestSources.root();
        List<Path> sources = new ArrayList<>(files(root, Integer.MAX_VALUE, ".java"));
        sources.add(root.resolve("pom.xml"));
        for (String directory : List.of("bin", ".ci", "distribution/deploy")) {
            sources.addAll(files(root.resolve(directory), Integer.MAX_VALUE, ""));
        }
        Map<String, Path> named = new TreeMap<>();
        for (Path source : sources) {
            PAGE.matcher(Files.readString(source)).results().forEach(page -> named.put(page.group(), source));
        }
        assertFalse(named.isEmpty());
        named.keySet().removeIf(page -> leadsSomewhere(root.resolve("README.md"), page));
        assertEquals(Map.of(), named);
    }

    @Test
    void theIndexListsEveryPage() {
        Path index = TestSources.root().resolve("docs/README.md");
        Set<Path> unlisted = new TreeSet<>(DOCUMENTS.keySet());
        unlisted.removeIf(page -> page.equals(index) || !page.startsWith(index.getParent()));
        LINK.matcher(DOCUMENTS.get(index))
                .results()
                .forEach(link -> unlisted.remove(index.resolveSibling(link.group(1))));
        assertEquals(Set.of(), unlisted);
    }

    private static boolean leadsSomewhere(Path document, String link) {
        String[] parts = link.split("#", 2);
        Path file = parts[0].isEmpty()
                ? document
                : document.resolveSibling(parts[0]).normalize();
        return Files.exists(file)
                && (parts.length == 1 || anchors(DOCUMENTS.get(file)).contains(parts[1]));
    }

    /** The anchors that GitHub generates for headings. */
    private static List<String> anchors(String document) {
        return HEADING.matcher(document)
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
                .toList();
    }

    @Test
    void namedFilesExist() throws IOException {
        assertExists(
                PATH,
                path -> path.group().contains("/target/")
                        || Files.exists(TestSources.root().resolve(path.group())));
    }

    /** A class of another project passes if Rondo's code uses it. */
    @Test
    void namedClassesAndMembersExist() throws IOException {
        assertExists(TYPE, name -> {
            String type = name.group(1);
            String member = name.group(2);
            if (member == null || member.equals("class") || !CLASSES.containsKey(type)) {
                return words.contains(type);
            }
            boolean own = Pattern.compile("\\b" + member + "\\b")
                    .matcher(CLASSES.get(type))
                    .find();
            return own || TestSources.has(type + "#" + member); // perhaps inherited
        });
    }

    @Test
    void namedSettingsExist() throws IOException {
        Path units = TestSources.root().resolve("distribution/deploy/systemd"); // rondo.target looks like a setting
        assertExists(SETTING, name -> code.contains(name.group()) || Files.exists(units.resolve(name.group())));
    }

    private interface Check {
        boolean exists(MatchResult name) throws IOException;
    }

    private static void assertExists(Pattern names, Check check) throws IOException {
        Set<String> missing = new TreeSet<>();
        for (Map.Entry<Path, String> document : DOCUMENTS.entrySet()) {
            String codeOfDocument = CODE.matcher(document.getValue())
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.joining("\n"));
            for (MatchResult name : names.matcher(codeOfDocument).results().toList()) {
                if (!declares(codeOfDocument, name.group())
                        && !isOfTheGuide(document.getKey(), name.group())
                        && !(names.equals(TYPE) && isHistory(document.getKey()))
                        && !check.exists(name)) {
                    missing.add(document.getKey().getFileName() + ": " + name.group());
                }
            }
        }
        assertEquals(Set.of(), missing);
    }

    /** Upgrade steps name the classes that a release has removed. */
    private static boolean isHistory(Path page) {
        return page.endsWith("CHANGELOG.md");
    }

    /** The README and the guide's pages build on the guide's programs, which {@link GuideTest} compiles. */
    private static boolean isOfTheGuide(Path page, String name) {
        Path guide = TestSources.root().resolve("docs/guide");
        if (!page.startsWith(guide) && !page.equals(TestSources.root().resolve("README.md"))) {
            return false;
        }
        Pattern inProgram =
                Pattern.compile("\\.java`:\n\n```java[^`]*\\b" + Pattern.quote(name.replace(".java", "")) + "\\b");
        return DOCUMENTS.entrySet().stream()
                .anyMatch(other -> other.getKey().startsWith(guide)
                        && inProgram.matcher(other.getValue()).find());
    }

    /** Whether a document's own code declares a type, which may be named as a source file or a class literal. */
    private static boolean declares(String codeOfDocument, String name) {
        String type = name.replaceFirst("\\.(java|class)$", "");
        return codeOfDocument.contains("record " + type + "(") || codeOfDocument.contains("class " + type + " ");
    }
}
