package io.rondo.peers;


import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.StreamSupport;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.Reducer;

/** Runs the job of the benchmarks' class OwnCode that has the name of Hadoop's job. */
final class HadoopOwnCode {
    private HadoopOwnCode() {}

    static void configure(Job job) {
        job.setMapperClass(Mapping.class);
        job.setReducerClass(Reducing.class);
        job.setOutputValueClass(Text.class);
    }

    static final class Mapping extends Mapper<LongWritable, Text, Text, Text> {
        private final List<String> emitted = new ArrayList<>();
        private final Text key = new Text();
        private final Text value = new Text();
        private BiConsumer<String, BiConsumer<String, String>> map;

        @Override
        protected void setup(Context context) {
            map = function("map", context.getJobName());
        }

        @Override
        protected void map(LongWritable offset, Text line, Context context) throws IOException, InterruptedException {
            emitted.clear();
            map.accept(line.toString(), (ofKey, ofValue) -> {
                emitted.add(ofKey);
                emitted.add(ofValue);
            });
            for (int i = 0; i < emitted.size(); i += 2) {
                key.set(emitted.get(i));
                value.set(emitted.get(i + 1));
                context.write(key, value);
            }
        }
    }

    static final class Reducing extends Reducer<Text, Text, Text, Text> {
        private BiFunction<String, Iterable<String>, String> reduce;

        @Override
        protected void setup(Context context) {
            reduce = function("reduce", context.getJobName());
        }

        @Override
        protected void reduce(Text key, Iterable<Text> values, Context context)
                throws IOException, InterruptedException {
            Iterable<String> texts = StreamSupport.stream(values.spliterator(), false).map(Text::toString)::iterator;
            context.write(key, new Text(reduce.apply(key.toString(), texts)));
        }
    }

    /** The job's classes are on the class path only when it runs. */
    @SuppressWarnings("unchecked")
    private static <F> F function(String method, String job) {
        try {
            return (F) Class.forName("io.rondo.benchmarks.owncode.OwnCode")
                    .getMethod(method, String.class)
                    .invoke(null, job);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
