package io.rondo.cli;

import io.rondo.base.text.JsonObject;
import io.rondo.cli.RingCommand.Action;
import io.rondo.cli.RingCommand.Ring;
import io.rondo.command.Command.UsageException;
import io.rondo.command.Printout;
import io.rondo.dfs.client.DirectoryAdmin;
import java.util.Locale;
import java.util.OptionalLong;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code bin/ring quota}: shows and sets the quota of a directory. */
final class QuotaAction implements Action {
    private static final String NAMES = "names";
    private static final String BYTES = "bytes";
    private static final String NONE = "none";
    private static final String UNITS = "kmgt";
    private static final int STEP = 10;

    private final String path;
    private final OptionalLong names;
    private final OptionalLong bytes;

    private QuotaAction(String path, OptionalLong names, OptionalLong bytes) {
        this.path = path;
        this.names = names;
        this.bytes = bytes;
    }

    static Options addTo(Options options) {
        return options.addOption(
                        bound(NAMES, "with quota: files and directories that the path may hold, itself among them"))
                .addOption(bound(BYTES, "with quota: bytes of all replicas that the path may hold, as in 500m or 10t"));
    }

    private static Option bound(String name, String description) {
        return Option.builder()
                .longOpt(name)
                .hasArg()
                .argName("N|none")
                .desc(description)
                .get();
    }

    static QuotaAction of(CommandLine line) {
        return new QuotaAction(line.getArgList().get(1), bound(line, NAMES), bound(line, BYTES));
    }

    /** The value of an option, empty if it is not given, negative for {@code none}. */
    private static OptionalLong bound(CommandLine line, String name) {
        String word = line.getOptionValue(name);
        if (word == null) {
            return OptionalLong.empty();
        }
        if (word.equals(NONE)) {
            return OptionalLong.of(-1);
        }
        String lower = word.toLowerCase(Locale.ROOT);
        int unit = name.equals(BYTES) && !lower.isEmpty() ? UNITS.indexOf(lower.charAt(lower.length() - 1)) + 1 : 0;
        try {
            long number = Long.parseLong(unit == 0 ? lower : lower.substring(0, lower.length() - 1));
            return OptionalLong.of(Math.multiplyExact(notNegative(number, word), 1L << STEP * unit));
        } catch (ArithmeticException | NumberFormatException e) {
            throw new UsageException("A quota is a number or none, not " + word + ".", e);
        }
    }

    private static long notNegative(long number, String word) {
        if (number < 0) {
            throw new UsageException("A quota is not negative, as " + word + " is; none lifts it.", null);
        }
        return number;
    }

    @Override
    public Printout run(Ring ring) {
        DirectoryAdmin directories = ring.remote().store().directoryAdmin();
        DirectoryAdmin.Summary summary = directories.summary(path);
        if (names.isPresent() || bytes.isPresent()) {
            directories.setQuota(path, names.orElse(summary.nameQuota()), bytes.orElse(summary.spaceQuota()));
            summary = directories.summary(path);
        }
        long present = summary.files() + summary.directories();
        return Printout.done(
                path + " holds " + summary.files() + " files and " + summary.directories() + " directories: " + present
                        + shown(summary.nameQuota(), " names") + "\n" + summary.bytes() + " bytes, with replicas "
                        + summary.space() + shown(summary.spaceQuota(), ""),
                new JsonObject()
                        .with("path", path)
                        .with("files", summary.files())
                        .with("directories", summary.directories())
                        .with("bytes", summary.bytes())
                        .with("space", summary.space())
                        .with("nameQuota", summary.nameQuota() < 0 ? null : summary.nameQuota())
                        .with("spaceQuota", summary.spaceQuota() < 0 ? null : summary.spaceQuota()));
    }

    private static String shown(long quota, String unit) {
        return quota < 0 ? unit + " (no limit)" : " of " + quota + unit;
    }
}
