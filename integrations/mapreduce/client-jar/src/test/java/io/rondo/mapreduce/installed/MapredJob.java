package io.rondo.mapreduce.installed;

import java.io.IOException;
import org.apache.hadoop.mapred.JobClient;
import org.apache.hadoop.util.ToolRunner;

/** Does what {@code mapred job} does for each argument, in one JVM. A line with the exit code ends each output. */
public final class MapredJob {
    static final String END = "exit code ";

    private MapredJob() {}

    public static void main(String[] commands) throws Exception {
        for (String command : commands) {
            int code = 1;
            try {
                code = ToolRunner.run(new JobClient(), command.split(" "));
            } catch (IOException e) {
                e.printStackTrace(System.out);
            }
            System.out.println(END + code);
        }
    }
}
