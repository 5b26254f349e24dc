package io.rondo.mapreduce;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.protocol.ClientProtocol;
import org.apache.hadoop.mapreduce.protocol.ClientProtocolProvider;

/** Stands before the real providers and keeps the counters of jobs, since a {@code Tool} does not hand out its jobs. */
public final class RecordedJobs extends ClientProtocolProvider {
    private static final String KEY = "test.recording";
    private static final Map<String, Recording> RECORDINGS = new ConcurrentHashMap<>();

    private record Recording(List<JobID> submitted, Map<JobID, Counters> counters) {}

    /** Records the jobs of this configuration and of its copies. */
    static void begin(Configuration conf) {
        conf.set(KEY, UUID.randomUUID().toString());
        RECORDINGS.put(conf.get(KEY), new Recording(new ArrayList<>(), new ConcurrentSkipListMap<>()));
    }

    /** The counters of the jobs that were seen to succeed, in the order of submission. */
    static List<Counters> end(Configuration conf) {
        Recording recording = RECORDINGS.remove(conf.get(KEY));
        return recording.submitted().stream()
                .filter(recording.counters()::containsKey)
                .map(recording.counters()::get)
                .toList();
    }

    @Override
    public ClientProtocol create(Configuration conf) throws IOException {
        Recording recording = RECORDINGS.get(conf.get(KEY, ""));
        if (recording != null) {
            for (ClientProtocolProvider provider : ServiceLoader.load(ClientProtocolProvider.class)) {
                ClientProtocol real = provider instanceof RecordedJobs ? null : provider.create(conf);
                if (real != null) {
                    return recorded(real, recording);
                }
            }
        }
        return null;
    }

    private static ClientProtocol recorded(ClientProtocol real, Recording recording) {
        return (ClientProtocol) Proxy.newProxyInstance(
                RecordedJobs.class.getClassLoader(), new Class<?>[] {ClientProtocol.class}, (proxy, method, words) -> {
                    try {
                        Object result = method.invoke(real, words);
                        if (result instanceof JobStatus status) {
                            note(real, status, recording);
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static synchronized void note(ClientProtocol real, JobStatus status, Recording recording)
            throws IOException, InterruptedException {
        JobID id = JobID.forName(status.getJobID().toString()); // ids of the two APIs are never equal
        if (!recording.submitted().contains(id)) {
            recording.submitted().add(id);
        }
        if (status.getState() == JobStatus.State.SUCCEEDED) {
            recording.counters().put(id, real.getJobCounters(id));
        }
    }

    @Override
    public ClientProtocol create(InetSocketAddress address, Configuration conf) throws IOException {
        return create(conf);
    }

    @Override
    public void close(ClientProtocol protocol) {}
}
