package io.rondo.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/**
 * The options of {@code bin/benchmark}.
 *
 * @param rows names of rows of the {@link BenchmarkTable}
 * @param runs how often each system runs
 * @param peerRuns how often each slow peer runs, see {@link Contender#slow}; at most {@code runs}
 * @param text the user's own input for the word counts
 * @param directory for inputs and results
 * @param scale factor for the sizes of inputs
 * @param only prefixes of the names of systems to run
 * @param queries the numbers of the queries of a suite to run
 * @param baseline another checkout of Rondo, to compare with
 * @param resume whether the runs of earlier commands count, see {@link KeptRuns}
 * @param page the page to update
 */
record BenchmarkOptions(
        List<String> rows,
        int runs,
        int peerRuns,
        Optional<Path> text,
        Path directory,
        double scale,
        List<String> only,
        List<Integer> queries,
        Optional<Path> baseline,
        boolean resume,
        Optional<Path> page) {
    private static final Options OPTIONS = new Options()
            .addOption(null, "runs", true, "how often each system runs (3)")
            .addOption(null, "peer-runs", true, "how often Spark and Hadoop run, at most --runs (as often)")
            .addOption(null, "text", true, "your own input file for the word counts")
            .addOption(null, "folder", true, "the directory for inputs and results (/var/tmp/rondo-benchmarks)")
            .addOption(null, "scale", true, "factor for the sizes of inputs (1)")
            .addOption(
                    null, "only", true, "run only systems whose name starts with this, for example Rondo; repeatable")
            .addOption(null, "queries", true, "the queries of a suite to run, for example 1,6,18 (all)")
            .addOption(null, "baseline", true, "another checkout of Rondo, which takes part in each row")
            .addOption(
                    null, "resume", false, "count the runs that are kept in the folder, and make only the missing ones")
            .addOption(null, "page", true, "the page to write (docs/internals/benchmarks.md), or - for none")
            .addOption(null, "json", false, "print one line of JSON on standard output, and nothing else there");

    BenchmarkOptions {
        rows = List.copyOf(rows);
        only = List.copyOf(only);
        queries = List.copyOf(queries);
    }

    /** Parses the options. Throws IllegalArgumentException with the mistake and the valid options. */
    static BenchmarkOptions of(String[] args, Path root) {
        CommandLine line;
        try {
            line = new DefaultParser().parse(OPTIONS, args);
        } catch (ParseException e) {
            throw new IllegalArgumentException(e.getMessage() + "\n" + usage(), e);
        }
        List<String> rows = line.getArgList().isEmpty() ? BenchmarkTable.DEFAULTS : line.getArgList();
        for (String row : rows) {
            if (!BenchmarkTable.NAMES.contains(row)) {
                throw new IllegalArgumentException("There is no row " + row + ".\n" + usage());
            }
        }
        int runs = (int) number(line, "runs", "3", BenchmarkOptions::isCount, "a number from 1 on");
        int peerRuns = (int)
                number(line, "peer-runs", Integer.toString(runs), BenchmarkOptions::isCount, "a number from 1 on");
        double scale = number(line, "scale", "1", value -> value > 0 && value <= 1000, "a number above 0, 1 for all");
        Optional<Path> text = Optional.ofNullable(line.getOptionValue("text"))
                .map(name -> Path.of(name).toAbsolutePath());
        if (text.isPresent() && !Files.isRegularFile(text.get())) {
            throw new IllegalArgumentException("--text is " + text.get() + ", but there is no such file.");
        }
        return new BenchmarkOptions(
                rows,
                runs,
                Math.min(runs, peerRuns),
                text,
                Path.of(line.getOptionValue("folder", "/var/tmp/rondo-benchmarks"))
                        .toAbsolutePath(),
                scale,
                line.hasOption("only") ? List.of(line.getOptionValues("only")) : List.of(""),
                queries(line),
                baseline(line),
                line.hasOption("resume"),
                page(line, root));
    }

    private static List<Integer> queries(CommandLine line) {
        if (!line.hasOption("queries")) {
            return TpchQuery.NUMBERS;
        }
        String given = line.getOptionValue("queries");
        if (given.matches("\\d{1,2}(,\\d{1,2})*")) {
            List<Integer> queries =
                    Stream.of(given.split(",")).map(Integer::valueOf).distinct().toList();
            if (TpchQuery.NUMBERS.containsAll(queries)) {
                return queries;
            }
        }
        throw new IllegalArgumentException("--queries is " + given + ", not numbers from 1 to 22 such as 1,6,18.");
    }

    private static Optional<Path> baseline(CommandLine line) {
        Optional<Path> checkout = Optional.ofNullable(line.getOptionValue("baseline"))
                .map(name -> Path.of(name).toAbsolutePath().normalize());
        if (checkout.isPresent() && !Files.isExecutable(checkout.get().resolve("bin/submit"))) {
            throw new IllegalArgumentException("--baseline is " + checkout.get() + ", which has no bin/submit.");
        }
        return checkout;
    }

    private static Optional<Path> page(CommandLine line, Path root) {
        if (!line.hasOption("page")) {
            return Optional.of(root.resolve("docs/internals/benchmarks.md"));
        }
        String page = line.getOptionValue("page");
        return page.equals("-") ? Optional.empty() : Optional.of(Path.of(page).toAbsolutePath());
    }

    private static boolean isCount(double value) {
        return value >= 1 && value == Math.rint(value);
    }

    private static double number(
            CommandLine line, String option, String usual, Predicate<Double> right, String expected) {
        String given = line.getOptionValue(option, usual);
        try {
            double value = Double.parseDouble(given);
            if (right.test(value)) {
                return value;
            }
        } catch (NumberFormatException e) {
            // reported below, like a number out of range
        }
        throw new IllegalArgumentException("--" + option + " is " + given + ", not " + expected + ".");
    }

    static String usage() {
        StringBuilder text = new StringBuilder("Use: bin/benchmark [OPTIONS] [ROW...]; rows: ")
                .append(String.join(", ", BenchmarkTable.NAMES))
                .append('.');
        OPTIONS.getOptions()
                .forEach(option -> text.append("\n  --")
                        .append(option.getLongOpt())
                        .append("  ")
                        .append(option.getDescription()));
        return text.toString();
    }

    /** Returns the row with the selected systems only. */
    BenchmarkRow select(BenchmarkRow row) {
        List<Contender> left = row.contenders().stream()
                .filter(contender -> only.stream().anyMatch(contender.system()::startsWith))
                .toList();
        if (left.isEmpty()) {
            throw new IllegalArgumentException("No system of the row " + row.name() + " begins with "
                    + String.join(" or ", only)
                    + ". It has "
                    + String.join(
                            ", ",
                            row.contenders().stream().map(Contender::system).toList())
                    + ".");
        }
        return new BenchmarkRow(row.name(), row.work(), row.comparison(), left);
    }
}
