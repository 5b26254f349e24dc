package io.rondo.mapreduce.installed;

import java.io.IOException;
import java.net.InetSocketAddress;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.protocol.ClientProtocol;
import org.apache.hadoop.mapreduce.protocol.ClientProtocolProvider;

/**
 * Loads the real provider only for a job that asks for Rondo. Hadoop stops looking for providers at the first that it
 * cannot load, so on Java 8 or 11 a class for Java 17 would hide YARN from all other jobs.
 */
public final class InstalledProvider extends ClientProtocolProvider {
    private static final String REAL = "io.rondo.mapreduce.client.RondoProvider";

    @Override
    public ClientProtocol create(Configuration conf) throws IOException {
        return "rondo".equals(conf.getTrimmed(MRConfig.FRAMEWORK_NAME)) ? real().create(conf) : null;
    }

    @Override
    public ClientProtocol create(InetSocketAddress ignored, Configuration conf) throws IOException {
        return create(conf);
    }

    @Override
    public void close(ClientProtocol protocol) throws IOException {
        real().close(protocol);
    }

    private static ClientProtocolProvider real() throws IOException {
        try {
            return Class.forName(REAL)
                    .asSubclass(ClientProtocolProvider.class)
                    .getConstructor()
                    .newInstance();
        } catch (UnsupportedClassVersionError e) {
            throw new IOException(
                    MRConfig.FRAMEWORK_NAME + "=rondo needs Java 17 or newer, and this is Java "
                            + System.getProperty("java.specification.version") + ". Set JAVA_HOME for this command.",
                    e);
        } catch (ReflectiveOperationException e) {
            throw new IOException("Rondo's jar is damaged. Copy it again from lib/client.", e);
        }
    }
}
