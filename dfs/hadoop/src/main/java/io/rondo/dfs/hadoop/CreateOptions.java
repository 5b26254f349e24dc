package io.rondo.dfs.hadoop;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Options.ChecksumOpt;
import org.apache.hadoop.fs.Options.CreateOpts;
import org.apache.hadoop.util.DataChecksum;

/**
 * The client's settings for a new file, which a {@code FileContext} ignores in favour of the name node's. Where the client sets
 * none, the name node's stay: they suit its cluster better than Hadoop's defaults.
 */
final class CreateOptions {
    private static final String REPLICATION = "dfs.replication";
    private static final String BLOCK_SIZE = "dfs.blocksize";
    private static final String CHECKSUM_TYPE = "dfs.checksum.type";
    private static final String CHECKSUM_BYTES = "dfs.bytes-per-checksum";

    private CreateOptions() {}

    /** For a file whose directory must exist. */
    static CreateOpts[] of(Configuration client) {
        List<CreateOpts> options = new ArrayList<>(List.of(CreateOpts.donotCreateParent()));
        if (isSet(client, REPLICATION)) {
            options.add(CreateOpts.repFac((short) client.getInt(REPLICATION, 0)));
        }
        if (isSet(client, BLOCK_SIZE)) {
            options.add(CreateOpts.blockSize(client.getLongBytes(BLOCK_SIZE, 0)));
        }
        options.add(CreateOpts.checksumParam(new ChecksumOpt(
                isSet(client, CHECKSUM_TYPE)
                        ? DataChecksum.Type.valueOf(
                                client.getTrimmed(CHECKSUM_TYPE).toUpperCase(Locale.ROOT))
                        : DataChecksum.Type.DEFAULT,
                isSet(client, CHECKSUM_BYTES) ? client.getInt(CHECKSUM_BYTES, 0) : -1)));
        return options.toArray(CreateOpts[]::new);
    }

    private static boolean isSet(Configuration client, String name) {
        if (client.get(name) == null) {
            return false;
        }
        String[] sources = client.getPropertySources(name);
        return sources == null || !List.of(sources).contains("hdfs-default.xml");
    }
}
