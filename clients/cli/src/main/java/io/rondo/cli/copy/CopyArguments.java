package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import io.rondo.base.integration.Integrations;
import io.rondo.command.Command.UsageException;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * The source, the target and the options of a copy, which the command passes on to its program.
 *
 * @param options each as {@code --name=value}; a flag has an empty value
 */
public record CopyArguments(String from, String to, List<String> options) {
    public static final int USUAL_CONNECTIONS = 8;

    /** For tasks in other processes, which have other working directories. */
    public CopyArguments withAbsoluteFiles() {
        return new CopyArguments(absolute(from), absolute(to), options);
    }

    private static String absolute(String place) {
        return place.replaceFirst(
                "^jdbc:sqlite:(file:)?+(?![/:])",
                "$0" + Matcher.quoteReplacement(Path.of("").toAbsolutePath() + "/"));
    }

    List<String> all(String option) {
        String prefix = "--" + option + "=";
        return options.stream()
                .filter(word -> word.startsWith(prefix))
                .map(word -> word.substring(prefix.length()))
                .toList();
    }

    Optional<String> one(String option) {
        List<String> values = all(option);
        if (values.size() > 1) {
            throw new UsageException("Give --" + option + " once.", null);
        }
        return values.stream().findFirst();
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
            if (parts.length < 2 || parts[0].isEmpty()) {
                throw new UsageException("--" + option + " takes two words with = between them.", null);
            }
            pairs.put(parts[0], parts[1]);
        }
        return pairs;
    }

    /** Empty for files. */
    Optional<Tables> source() {
        return tables(from, "from-");
    }

    /** Empty for files. */
    Optional<Tables> target() {
        return tables(to, "to-");
    }

    /** @param side begins the names of the options for this address */
    public Optional<Tables> tables(String address, String side) {
        if (!Location.isAddress(address)) {
            return Optional.empty();
        } else if (address.startsWith(Location.ICEBERG) && !has(side + "schema")) {
            throw new UsageException("Name the Iceberg namespace with --" + side + "schema.", null);
        }
        Map<String, String> properties = pairs("property");
        one("warehouse").ifPresent(path -> properties.put("warehouse", path));
        Map<String, Callable<String>> secrets = new HashMap<>();
        pairs("secret").forEach((key, variable) -> secrets.put(key, () -> variable("secret", variable)));
        int connections = one("connections").map(Integer::parseInt).orElse(USUAL_CONNECTIONS);
        return Optional.of(open(
                new Location(address, one(side + "schema"), () -> password(side), connections, properties, secrets)));
    }

    private static Tables open(Location location) {
        ClassLoader loader = Integrations.installed().extend(Location.class.getClassLoader());
        for (Location.Opener opener : ServiceLoader.load(Location.Opener.class, loader)) {
            Optional<Tables> tables = opener.open(location);
            if (tables.isPresent()) {
                return tables.get();
            }
        }
        throw new IllegalPlan(
                "This installation lacks rondo-" + location.address().split(":", 2)[0] + ".");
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

    @Override
    public String toString() {
        return Passwords.hiddenIn(from) + " to " + Passwords.hiddenIn(to);
    }
}
