package io.rondo.mapreduce.commit;

import io.rondo.api.IllegalPlan;
import io.rondo.base.security.TaskUserMark;
import java.io.IOException;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;

/** The worker refuses a task user's local outputs, but does not know where Hadoop's committers write. */
final class LocalOutputs {
    private static final List<String> DIRECTORIES = List.of(FileOutputFormat.OUTDIR, "distcp.target.final.path");

    private LocalOutputs() {}

    /** The files would belong to the next job with that user id, and in {@code /tmp} the worker would delete them. */
    static void refuseForTaskUser(Configuration conf) throws IOException {
        if (!TaskUserMark.isSet()) {
            return;
        }
        for (String key : DIRECTORIES) {
            String output = conf.get(key, "");
            if (!output.isEmpty()
                    && new Path(output).getFileSystem(conf).getUri().getScheme().equals("file")) {
                throw new IllegalPlan("The output " + output + " is local. " + TaskUserMark.NO_LOCAL_OUTPUTS);
            }
        }
    }
}
