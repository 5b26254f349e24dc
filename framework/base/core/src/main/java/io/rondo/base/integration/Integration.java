package io.rondo.base.integration;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * A directory of jars, as its {@value #DESCRIPTOR} describes it.
 *
 * @param schemes of the URIs that it has storages for
 * @param packages those that jobs and other integrations may use, with all below them
 * @param services the interfaces for which a {@code ServiceLoader} of a job finds its providers, after the job's own
 * @param requires the names of the directories whose jars are loaded with these
 */
record Integration(
        Path directory, List<String> schemes, List<String> packages, List<String> services, List<String> requires) {
    static final String DESCRIPTOR = "integration.properties";

    static Integration read(Path directory) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(directory.resolve(DESCRIPTOR))) {
            properties.load(reader);
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
        return new Integration(
                directory,
                words(properties, "schemes"),
                words(properties, "packages"),
                words(properties, "services"),
                words(properties, "requires"));
    }

    private static List<String> words(Properties properties, String key) {
        String value = properties.getProperty(key, "").strip();
        return value.isEmpty() ? List.of() : List.of(value.split("[,\\s]+"));
    }

    boolean offers(String className) {
        for (String name : packages) {
            if (className.startsWith(name) && className.startsWith(".", name.length())) {
                return true;
            }
        }
        return false;
    }

    List<Path> jars() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    private static UncheckedIOException unreadable(Path directory, IOException cause) {
        return new UncheckedIOException("the integration in " + directory + " cannot be read: " + cause, cause);
    }
}
