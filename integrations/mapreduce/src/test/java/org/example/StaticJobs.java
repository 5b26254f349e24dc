package org.example;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.Reducer;

/** Programs with static fields, each of which completes a job and runs it. Classes in Rondo's packages are not copied. */
@SuppressWarnings("SameNameButDifferent") // mappers and reducers each have a Context
public final class StaticJobs {
    /** The key of a {@link Phaser} among the system's properties, which all copies of a class share. */
    public static final String MEETING = "test.meeting";

    private StaticJobs() {}

    private static void run(Job job, Class<? extends Lines> mapper) throws Exception {
        job.setMapperClass(mapper);
        if (!job.waitForCompletion(false)) {
            throw new AssertionError(job.getStatus().getFailureInfo());
        }
    }

    abstract static class Lines extends Mapper<Object, Text, Text, Text> {
        abstract String valueOf(String line) throws InterruptedException, TimeoutException;

        @Override
        protected void map(Object offset, Text line, Context context) throws IOException, InterruptedException {
            try {
                context.write(line, new Text(valueOf(line.toString())));
            } catch (TimeoutException e) {
                throw new IOException("the other task does not run", e);
            }
        }
    }

    /** Its two tasks wait for each other between setting a field and reading it. */
    public static final class ReusedText {
        private ReusedText() {}

        static final class Map extends Lines {
            private static final Text WORD = new Text();

            @Override
            String valueOf(String line) throws InterruptedException, TimeoutException {
                WORD.set(line);
                Phaser meeting = (Phaser) System.getProperties().get(MEETING);
                meeting.awaitAdvanceInterruptibly(meeting.arrive(), 1, TimeUnit.MINUTES);
                return WORD.toString();
            }
        }

        public static void main(Job job) throws Exception {
            run(job, Map.class);
        }
    }

    /** Each task numbers its lines from 1, as it does in a JVM of its own. */
    public static final class Numbering {
        private Numbering() {}

        static final class Map extends Lines {
            private static final Set<String> SEEN = new HashSet<>();

            @Override
            String valueOf(String line) {
                SEEN.add(line);
                return Integer.toString(SEEN.size());
            }
        }

        public static void main(Job job) throws Exception {
            job.getConfiguration().setInt("mapreduce.job.running.map.limit", 1);
            run(job, Map.class);
        }
    }

    /** Reads what the job sets for the JVM of its tasks. */
    public static final class AsksItsJvm {
        private AsksItsJvm() {}

        static final class Map extends Lines {
            @Override
            String valueOf(String line) {
                return System.getProperty("test.day") + System.getenv("TEST_DAY");
            }
        }

        public static void main(Job job, String key, String value) throws Exception {
            job.getConfiguration().set(key, value);
            run(job, Map.class);
        }
    }

    /** It only reads its constant, as a word count does. */
    public static final class Constant {
        private Constant() {}

        static final class Map extends Lines {
            private static final Text ONE = new Text("1");

            @Override
            String valueOf(String line) {
                return ONE.toString();
            }
        }
    }

    public static final class AssignedByDriver {
        private static String suffix = "unset";

        private AssignedByDriver() {}

        static final class Map extends Lines {
            @Override
            String valueOf(String line) {
                return line + suffix;
            }
        }

        public static void main(Job job) throws Exception {
            suffix = "!";
            run(job, Map.class);
        }
    }

    public static final class FilledByDriver {
        private FilledByDriver() {}

        static final class StopWords {
            private static final Set<String> ALL = new HashSet<>();

            private StopWords() {}

            static Set<String> all() {
                return ALL;
            }
        }

        static final class Map extends Lines {
            @Override
            String valueOf(String line) {
                return StopWords.all().contains(line) ? "stop" : "go";
            }
        }

        public static void main(Job job) throws Exception {
            StopWords.all().add("a");
            run(job, Map.class);
        }
    }

    public static final class ReadByDriver {
        private static final AtomicInteger LINES = new AtomicInteger();

        private ReadByDriver() {}

        static final class Map extends Lines {
            @Override
            String valueOf(String line) {
                LINES.incrementAndGet();
                return line;
            }
        }

        public static int main(Job job) throws Exception {
            int before = LINES.get();
            run(job, Map.class);
            return LINES.get() - before;
        }
    }

    public static final class FromMapsToReduces {
        private static final Set<String> SEEN = new HashSet<>();

        private FromMapsToReduces() {}

        static final class Map extends Lines {
            @Override
            String valueOf(String line) {
                SEEN.add(line);
                return line;
            }
        }

        static final class Reduce extends Reducer<Text, Text, Text, Text> {
            @Override
            protected void reduce(Text key, Iterable<Text> values, Context context)
                    throws IOException, InterruptedException {
                context.write(key, new Text("of " + SEEN.size()));
            }
        }

        public static void main(Job job) throws Exception {
            job.setReducerClass(Reduce.class);
            run(job, Map.class);
        }
    }

    public static final class SetByReflection {
        public static String value = "unset";

        private SetByReflection() {}

        static final class Map extends Lines {
            @Override
            String valueOf(String line) {
                return value;
            }
        }

        public static void main(Job job) throws Exception {
            SetByReflection.class.getField("value").set(null, "set");
            run(job, Map.class);
        }
    }
}
