package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Options that a command has checked, and the tables that they lead to. */
public class OptionValues {

    private final List<String> options;

    /** @param options each as {@code --name=value}; a flag has an empty value */
    public OptionValues(List<String> options) {
        this.options = List.copyOf(options);
    }

    List<String> options() {
        return options;
    }

    List<String> all(String option) {
        String prefix = "--" + option + "=";
        return options.stream()
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .toList();
    }

    Optional<String> one(String option) {
        return all(option).stream().findFirst();
    }

    boolean has(String option) {
        return !all(option).isEmpty();
    }

    /** The values of an option that takes several with commas. */
    List<String> items(String option) {
        return all(option).stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .toList();
    }

    Map<String, String> pairs(String option) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : all(option)) {
            String[] parts = pair.split("=", 2);

            pairs.put(parts[0], parts[1]);
        }
        return pairs;
    }

    /** @param side begins the names of the options for this address */
    public Optional<Tables> tables(String address, String side) {
        if (!Location.isAddress(address)) {
            return Optional.empty();
        }
        Location location = Location.of(address).password(() -> password(side));
        location = one(side + "schema").map(location::schema).orElse(location);
        location = one("connections")
                .map(Integer::parseInt)
                .map(location::maxConnections)
                .orElse(location);
        Map<String, String> properties = pairs("property");
        one("warehouse").ifPresent(path -> properties.put("warehouse", path));
        for (var property : properties.entrySet()) {
            location = location.property(property.getKey(), property.getValue());
        }
        for (var secret : pairs("secret").entrySet()) {
            location = location.secret(secret.getKey(), () -> variable("secret", secret.getValue()));
        }
        return Optional.of(location.tables());
    }

    /** Its messages do not repeat the option's value, which may be the password by mistake. */
    private String password(String side) {
        Optional<String> file = one(side + "password-file");
        if (file.isEmpty()) {
            return one(side + "password-env")
                    .map(name -> variable(side + "password-env", name))
                    .orElse(null);
        }
        try {
            return Files.readString(Path.of(file.get())).lines().findFirst().orElse("");
        } catch (IOException unreadable) {
            throw new IllegalPlan("The file that --" + side
                    + "password-file names cannot be read. On a cluster, each worker needs it.");
        }
    }

    private static String variable(String option, String name) {
        return Optional.ofNullable(System.getenv(name))
                .orElseThrow(() -> new IllegalPlan("The environment lacks the variable that --" + option
                        + " names. On a cluster, each worker needs it."));
    }
}
