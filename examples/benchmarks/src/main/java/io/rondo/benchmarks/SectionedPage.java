package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Markdown file in which a benchmark has a section, or lines in its group's table. */
final class SectionedPage {
    private final Path file;

    SectionedPage(Path file) {
        this.file = file;
    }

    /** The whole text; empty if the file does not exist. */
    String text() throws IOException {
        return Files.exists(file) ? Files.readString(file) : "";
    }

    /** Replaces a benchmark's section, or adds it to the end of its group. */
    void putSection(String group, String name, String body) throws IOException {
        String old = "(?ms)^(### " + Pattern.quote(name) + "\n.*?)(?=^#+ |\\z)";
        String endOfGroup = "(?ms)^## " + Pattern.quote(group) + "\n.*?()(?=^## |\\z)";
        put("### " + name + "\n\n" + body.strip() + "\n\n", old, endOfGroup, "## " + group + "\n\n");
    }

    /** Replaces a benchmark's lines, or adds them to its group's table. They get a first column, for the caption. */
    void putLines(String group, String name, String caption, String header, String lines) throws IOException {
        String own = "| " + anchor(name) + caption.strip().replace('\n', ' ') + " " + lines.replace("\n|", "\n| |");
        String old = "(?m)^(\\| " + Pattern.quote(anchor(name)) + ".*\n(?:\\| \\|.*\n)*)";
        String endOfTable = "(?m)^## " + Pattern.quote(group) + "\n(?:(?![#|]).*\n)*(?:\\|.*\n)+()";
        put(own, old, endOfTable, "## " + group + "\n\n| Benchmark " + header.replace("\n|", "\n|---|"));
    }

    /** Replaces what {@code old} captures, or else what {@code fresh} does. If neither matches, begins a group with {@code opening}. */
    private void put(String own, String old, String fresh, String opening) throws IOException {
        String page = text().strip() + "\n\n";
        Matcher place = Pattern.compile(old).matcher(page);
        String changed =
                place.find() || place.usePattern(Pattern.compile(fresh)).find(0)
                        ? page.substring(0, place.start(1)) + own + page.substring(place.end(1))
                        : page + opening + own;
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, changed.strip() + "\n");
    }

    private static String anchor(String name) {
        return "<a id=\"" + name + "\"></a>";
    }
}
