package io.rondo.base.log;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The least level that each logger writes.
 *
 * @param byName of packages and classes; the longest name counts, and the empty one stands for jobs' loggers
 */
record LogLevels(Map<String, LogLevel> byName) {
    private static final String ENGINE = "io.rondo";

    private static final String[] USUAL = {
        "=info",
        "io.rondo=warn",
        "io.grpc=error",
        "io.netty=error",
        "io.prometheus=warn",
        "org.apache.commons=warn",
        "org.eclipse.jetty=warn",
        "org.apache.hadoop=error",
        "BlockStateChange=error",
        "org.apache.curator=off",
        "org.apache.zookeeper=error",
        // These two warn of what they then handle: an unknown logical type, and the statistics of an old writer.
        "org.apache.avro=error",
        "org.apache.parquet=error",
        // At their finer levels, these two print the signed headers of requests to buckets.
        "org.apache.hc=error",
        "software.amazon.awssdk=error",
        // It logs what it also throws, and catalogs' answers with the keys in them.
        "org.apache.iceberg=off",
        // It logs a stack trace for each place where its native code is not, and then throws.
        "org.sqlite.SQLiteJDBCLoader=off",
        // These two log each connection of a stranger as an error.
        "org.apache.zookeeper.server.NettyServerCnxnFactory=off",
        "org.apache.zookeeper.server.quorum.LearnerHandler=off",
        // These two report what is in order: a certificate that is half copied, and an ensemble of one.
        "org.apache.zookeeper.common.FileChangeWatcher=off",
        "org.apache.zookeeper.server.quorum.QuorumPeerConfig=off"
    };

    static final LogLevels DEFAULTS = new LogLevels(Map.of()).with(String.join(",", USUAL));

    /** @param setting a valid value of {@code rondo.log-level} */
    LogLevels with(String setting) {
        Map<String, LogLevel> all = new HashMap<>(byName);
        for (String part : setting.split(",", -1)) {
            int equals = part.indexOf('=');
            all.put(
                    equals < 0 ? ENGINE : part.substring(0, equals).strip(),
                    LogLevel.valueOf(part.substring(equals + 1).strip().toUpperCase(Locale.ROOT)));
        }
        return new LogLevels(all);
    }

    LogLevel of(String logger) {
        LogLevel level = byName.get(nearest(logger));
        // A user who sees warnings sees notices too.
        return level == LogLevel.WARN && logger.equals(ProcessLog.NOTICES) ? LogLevel.INFO : level;
    }

    /** Whether a logger belongs to Rondo or to one of its libraries. */
    static boolean isOfEngine(String logger) {
        return !DEFAULTS.nearest(logger).isEmpty();
    }

    private String nearest(String logger) {
        String name = logger;
        while (!byName.containsKey(name)) {
            name = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        }
        return name;
    }
}
