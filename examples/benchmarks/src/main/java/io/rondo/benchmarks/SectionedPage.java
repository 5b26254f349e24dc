package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Markdown file in which one section can be replaced. A section runs from its heading to the next one. */
final class SectionedPage {
    private final Path file;

    SectionedPage(Path file) {
        this.file = file;
    }

    /** The whole text; empty if the file does not exist. */
    String text() throws IOException {
        return Files.exists(file) ? Files.readString(file) : "";
    }

    /** Replaces the text below a heading, or appends the section if the page lacks it. */
    void put(String heading, String body) throws IOException {
        String page = text();
        Matcher old = section(heading).matcher(page);
        String changed = old.find()
                ? page.substring(0, old.start(1)) + "\n" + body.strip() + "\n\n" + page.substring(old.end(1))
                : page.stripTrailing() + "\n\n## " + heading + "\n\n" + body;
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, changed.strip() + "\n");
    }

    private static Pattern section(String heading) {
        return Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "\n(.*?)(?=^#+ |\\z)");
    }
}
