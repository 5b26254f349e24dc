package org.example;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapReduceBase;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.MultipleOutputs;

/** Mappers that derive names and paths from their job's output directory. */
public final class OutputPathJobs {
    private OutputPathJobs() {}

    private static void write(FileSystem files, Path file, String text) throws IOException {
        try (OutputStream out = files.create(file)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    public static final class Deriving extends Mapper<Object, Text, Text, Text> {
        @Override
        protected void map(Object offset, Text line, Context context) throws IOException, InterruptedException {
            Path output = FileOutputFormat.getOutputPath(context);
            FileSystem files = output.getFileSystem(context.getConfiguration());
            context.write(line, new Text(output.getName()));
            write(files, new Path(output + "_rejected", line.toString()), "rejected");
            write(files, new Path(output, "side/" + line), "side");
            write(FileSystem.get(new Configuration()), new Path(output, "fresh-" + line), "fresh");
            context.write(
                    line,
                    new Text(files.getFileStatus(new Path(output, "side/" + line))
                                    .getLen() + " bytes"));

            MultipleOutputs<Text, Text> more = new MultipleOutputs<>(context);
            more.write(line, line, output + "/absolute/" + line);
            more.write(line, line, "relative/" + line);
            more.close();
            if (context.getConfiguration().getBoolean("fail", false)) {
                throw new IllegalStateException("failed");
            }
        }
    }

    public static final class OfOldApi extends MapReduceBase
            implements org.apache.hadoop.mapred.Mapper<Object, Text, Text, Text> {
        private JobConf conf;

        @Override
        public void configure(JobConf given) {
            conf = given;
        }

        @Override
        public void map(Object offset, Text line, OutputCollector<Text, Text> out, Reporter reporter)
                throws IOException {
            Path output = org.apache.hadoop.mapred.FileOutputFormat.getOutputPath(conf);
            out.collect(line, new Text(output.getName()));
            Path own = org.apache.hadoop.mapred.FileOutputFormat.getTaskOutputPath(conf, "task-" + line);
            write(own.getFileSystem(conf), own, "task");
        }
    }

    public static final class WithJavaFiles extends Mapper<Object, Text, Text, Text> {
        @Override
        protected void map(Object offset, Text line, Context context) throws IOException {
            java.nio.file.Path output = java.nio.file.Path.of(
                    FileOutputFormat.getOutputPath(context).toUri());
            Files.writeString(
                    output.resolve(line.toString()), output.getFileName().toString());
        }
    }
}
