package io.rondo.command;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.log.ProcessLog;
import io.rondo.command.Command.UsageException;
import java.util.HashMap;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** Settings on a command line, and in the user's file. */
public final class SettingOptions {
    private SettingOptions() {}

    public static Option option() {
        return Option.builder("D")
                .hasArg()
                .argName("rondo.key=value")
                .desc("a setting; bin/settings prints all of them")
                .get();
    }

    /** The settings that the command line has, with {@code -D} and {@code --cluster}. */
    public static Map<String, String> given(CommandLine line) {
        Map<String, String> given = new HashMap<>();
        String[] settings = line.getOptionValues("D");
        for (String setting : settings == null ? new String[0] : settings) {
            int equals = setting.indexOf('=');
            if (equals <= 0) {
                throw new UsageException("-D takes rondo.key=value, not " + setting + ".", null);
            }
            add(given, setting.substring(0, equals), setting.substring(equals + 1));
        }
        if (line.hasOption("cluster")) {
            given.put(SettingKey.CLUSTER.key(), line.getOptionValue("cluster"));
        }
        return given;
    }

    /** A later value replaces an earlier one, but options of CSV add up: each message advises one of them. */
    public static void add(Map<String, String> given, String key, String value) {
        given.merge(key, value, (earlier, later) -> key.equals(SettingKey.CSV.key()) ? earlier + " " + later : later);
    }

    /** The settings of the user's file, overridden by {@code given}. A given log level takes effect. */
    public static Settings with(Map<String, String> given) {
        Settings settings = Settings.load(Settings.file(), given);
        if (given.containsKey(SettingKey.LOG_LEVEL.key())) { // a level in the file is meant for daemons
            ProcessLog.setLevels(settings.text(SettingKey.LOG_LEVEL));
        }
        return settings;
    }
}
