package io.rondo.examples.load;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.iceberg.Iceberg;
import io.rondo.jdbc.Jdbc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Where {@link Load} reads and writes: in one directory, but for what the options put elsewhere. */
final class Places {
    private static final Set<String> OPTIONS = Set.of("--input", "--catalog", "--warehouse", "--database");
    private static final String USAGE =
            " Say load DIR [--input PATH] [--catalog URL] [--warehouse PATH] [--database URL].";

    private final String directory;
    private final Map<String, String> options = new HashMap<>();

    Places(Args args) {
        if (args.size() == 0 || args.get(0).isEmpty() || args.get(0).startsWith("--")) {
            throw new IllegalPlan("The directory comes first." + USAGE);
        }
        directory = args.get(0).replaceFirst("/+$", "");
        for (int i = 1; i < args.size(); i += 2) {
            boolean known = OPTIONS.contains(args.get(i)) && i + 1 < args.size();
            if (!known || options.put(args.get(i), args.get(i + 1)) != null) {
                throw new IllegalPlan("Argument " + (i + 1) + " is no option, is repeated or lacks its value." + USAGE);
            }
        }
    }

    String input() {
        return options.getOrDefault("--input", directory + "/in");
    }

    String position() {
        return directory + "/position";
    }

    String rejects() {
        return directory + "/rejects";
    }

    /** Secrets come from the environment, since arguments are stored with a job. */
    Iceberg catalog() {
        String url = url("--catalog", "catalog.db");
        if (url.startsWith("jdbc:")) {
            return Iceberg.jdbc(url, options.getOrDefault("--warehouse", directory + "/warehouse"))
                    .password(() -> System.getenv("CATALOG_SECRET"));
        }
        Iceberg rest = Iceberg.rest(url).secret("token", () -> System.getenv("CATALOG_SECRET"));
        return options.containsKey("--warehouse") ? rest.property("warehouse", options.get("--warehouse")) : rest;
    }

    Jdbc database() {
        return Jdbc.database(url("--database", "totals.db")).password(() -> System.getenv("DATABASE_PASSWORD"));
    }

    /** The option's URL, or else that of a file of SQLite in the directory. */
    private String url(String option, String file) {
        if (options.containsKey(option)) {
            return options.get(option);
        }
        Path local = Path.of(directory.replaceFirst("^file:", "")).toAbsolutePath();
        if (!Files.isDirectory(local)) {
            throw new IllegalPlan(directory + " is no directory of this machine, so it cannot hold SQLite's " + file
                    + ". Create it, or name a server with " + option + " URL.");
        }
        return "jdbc:sqlite:" + local.resolve(file);
    }
}
