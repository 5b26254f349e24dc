package io.rondo.tests.released;

import io.rondo.base.config.SettingKey;
import io.rondo.command.ExitCode;
import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The names and numbers that scripts, settings files and dashboards contain stay as they were released. */
class ReleasedNamesTest {
    private final Listing present = new Listing();

    @Test
    void settingsAndTheirDefaultsStay() throws IOException {
        for (SettingKey key : SettingKey.values()) {
            present.add("settings", (key.key() + "=" + key.defaultValue()).strip());
        }
        Stream.concat(scripts().stream(), sources().stream())
                .flatMap(text -> found("(?:\\$\\{?|(?:getenv|getOrDefault)\\(\")(RONDO_[A-Z_]+)", text))
                .filter(name -> !name.matches("RONDO_(ROOT|TERMINAL)")) // from one of Rondo's scripts to its JVM
                .filter(name -> !name.startsWith("RONDO_NEEDS_")) // from CI to the tests' servers
                .forEach(name -> present.add("environment variables", name));

        ReleasedList.named("settings.txt", Promise.PROGRAMS).check(present);
    }

    @Test
    void errorCodesAndExitCodesStay() throws IOException {
        ErrorSites.ofProduct().forEach(site -> present.add("error codes of the kind " + site.kind(), site.code()));
        scripts().stream()
                .flatMap(text -> found("\"code\":\"([a-z-]+)\"", text))
                .forEach(code -> present.add("error codes of scripts", code));
        for (ExitCode exit : ExitCode.values()) {
            present.add("exit codes", exit.number() + " " + exit);
        }

        ReleasedList.named("errors.txt", Promise.PROGRAMS).check(present);
    }

    /** From the sources, since many appear only in a rare state of a cluster. */
    @Test
    void namesOfJsonFieldsAndMetricsStay() throws IOException {
        for (String text : sources()) {
            if (text.contains("JsonObject")) {
                found("\\.with\\(\\s*\"(\\w+)\"", text).forEach(name -> present.add("JSON fields", name));
            }
            if (!text.startsWith("package io.rondo.jdbc")) { // there such names are tables and columns
                found("\"(rondo_[a-z_]+)\",", text).forEach(name -> present.add("metrics", name));
            }
        }

        ReleasedList.named("names.txt", Promise.PROGRAMS).check(present);
    }

    private static Stream<String> found(String group, String text) {
        return Pattern.compile(group).matcher(text).results().map(match -> match.group(1));
    }

    private static List<String> sources() {
        return MainSource.all().stream().map(MainSource::text).toList();
    }

    private static List<String> scripts() throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(TestSources.root().resolve("bin"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.add(Files.readString(file));
            }
        }
        return texts;
    }
}
