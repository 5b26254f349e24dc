package io.rondo.mapreduce.client;

import java.net.InetSocketAddress;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.protocol.ClientProtocol;
import org.apache.hadoop.mapreduce.protocol.ClientProtocolProvider;

/**
 * Takes the jobs whose {@code mapreduce.framework.name} is {@code rondo}, and under {@code bin/submit} all jobs. They run
 * on the cluster in {@code rondo.cluster}, or else in this process.
 */
public final class RondoProvider extends ClientProtocolProvider {
    public static final String FRAMEWORK = "rondo";

    /** It connects later, since Hadoop would replace the message of a failure here with one of its own. */
    @Override
    public ClientProtocol create(Configuration conf) {
        if (!FRAMEWORK.equals(conf.getTrimmed(MRConfig.FRAMEWORK_NAME)) && !Sessions.takeAllJobs()) {
            return null;
        }
        // A site's archive of Hadoop for YARN, which would be added to each job.
        conf.unset(MRJobConfig.MAPREDUCE_APPLICATION_FRAMEWORK_PATH);
        return new RondoProtocol(conf);
    }

    @Override
    public ClientProtocol create(InetSocketAddress jobTracker, Configuration conf) {
        return create(conf);
    }

    @Override
    public void close(ClientProtocol protocol) {
        // Its session is shared, and ends with the process.
    }
}
