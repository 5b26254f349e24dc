package io.rondo.mapreduce.client;

import io.rondo.api.IllegalPlan;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.Finding;
import io.rondo.base.lifecycle.Debugger;
import io.rondo.base.log.Warnings;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.classloading.Organisations;
import io.rondo.mapreduce.classes.DirectWrites;
import io.rondo.mapreduce.classes.ProgramCode;
import io.rondo.mapreduce.classes.SharedStatics;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;

/** What a job needs in order to run as on Hadoop, by its bytecode or by its settings. Reasons are clauses. */
final class JobNeeds {
    private static final String SHARED_CLASSES = "mapreduce.rondo.shared-classes";
    private static final String OUTPUT_IN_PLACE = "mapreduce.rondo.output-in-place";

    private static final Pattern SEPARATORS = Pattern.compile("[,;:=\\s]+");
    private static final Pattern CLASS_NAME =
            Pattern.compile("(?=.{1,300}$)\\p{javaJavaIdentifierStart}[\\p{javaJavaIdentifierPart}.]*");

    private static final Pattern READS_VARIABLE = Pattern.compile("java\\.lang\\.System\\.getenv");
    private static final Pattern READS_PROPERTY = Pattern.compile(
            "java\\.lang\\.(System\\.getPropert(y|ies)|Boolean\\.getBoolean|Integer\\.getInteger|Long\\.getLong)");
    private static final Pattern JVM_DEFAULTS = Pattern.compile("user\\.(timezone|language|country)|file\\.encoding");

    private final Configuration conf;
    private final ProgramCode code;

    /** Called on the thread that submits the job. */
    JobNeeds(Configuration conf, ClassLoader job) {
        this.conf = conf;
        Set<String> words = words(conf);
        this.code = new ProgramCode(job, words, driverFrames(words));
    }

    /**
     * Why its tasks need the one original of its classes, where they would otherwise get copies.
     *
     * @param withDriver whether the tasks run in this process, so that they could see what the driver has set
     */
    Optional<String> sharedClasses(boolean withDriver) {
        SharedStatics statics = new SharedStatics(code);
        return bySetting(
                SHARED_CLASSES,
                () -> withDriver && Debugger.isPresent()
                        ? Optional.of("a debugger may miss the copies of its classes")
                        : statics.onceInAProcess().or(() -> withDriver ? statics.passedInStatics() : Optional.empty()));
    }

    /** Whether each task needs static fields that no earlier one has used. */
    boolean freshClasses() {
        return new SharedStatics(code).mayChangeInTasks();
    }

    /** Refuses a job whose code reads properties, if tasks lack any that it sets. Any library may use the zone and the like. */
    void requireProperties(List<String> lacked) {
        if (lacked.stream().anyMatch(JVM_DEFAULTS.asMatchPredicate())
                || (!lacked.isEmpty() && code.ownCallInTasks(READS_PROPERTY).isPresent())) {
            Warnings.refuse(
                    Finding.TASKS_LACK_VALUE,
                    "The job sets the property " + String.join(", ", lacked)
                            + " for its tasks, but they run in this JVM, which lacks"
                            + " that value. Give it in RONDO_JAVA_OPTS, or add -D " + SettingKey.JVM_PER_TASK.key()
                            + "=true before the jar.");
        }
    }

    /** Whether the tasks' own code asks for variables of the environment. */
    boolean readsVariables() {
        return code.ownCallInTasks(READS_VARIABLE).isPresent();
    }

    /** For a job whose tasks run in other processes. */
    void warnOfDriversFields() {
        new SharedStatics(code)
                .setOnlyByDriver()
                .ifPresent(field -> Connectors.warn("The driver sets the static field " + field + ", but the tasks that"
                        + " read it run in other processes and do not see that, as on Hadoop's clusters. Pass the value"
                        + " in the job's Configuration."));
    }

    /** Why its tasks must write to the real output directory. */
    Optional<String> outputInPlace() {
        String directory = conf.get(FileOutputFormat.OUTDIR, "");
        if (directory.isEmpty()) {
            return Optional.empty();
        }
        String scheme = Objects.requireNonNullElseGet(
                new Path(directory).toUri().getScheme(),
                () -> FileSystem.getDefaultUri(conf).getScheme());
        return bySetting(
                OUTPUT_IN_PLACE,
                () -> DirectWrites.in(code, scheme).map(call -> call + ", by which tasks may write there directly"));
    }

    private Optional<String> bySetting(String key, Supplier<Optional<String>> otherwise) {
        String value = conf.getTrimmed(key, "");
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "" -> otherwise.get();
            case "true" -> Optional.of(key + " is set");
            case "false" -> Optional.empty();
            default -> throw new IllegalPlan(key + " is '" + value + "'. Set it to true or false.");
        };
    }

    private static Set<String> words(Configuration conf) {
        Set<String> words = new TreeSet<>();
        for (Map.Entry<String, String> property : conf) {
            if (!Submission.isDefault(conf, property.getKey())) {
                SEPARATORS
                        .splitAsStream(property.getValue())
                        .filter(CLASS_NAME.asMatchPredicate())
                        .forEach(words::add);
            }
        }
        return words;
    }

    /**
     * The frames of this thread and of any that runs a main method, since {@code JobControl} submits on a thread of its
     * own. Other threads may belong to servers in the same process, so only their frames in the job's packages count.
     */
    private static List<StackTraceElement> driverFrames(Set<String> words) {
        Set<String> organisations = words.stream().map(Organisations::of).collect(Collectors.toSet());
        List<StackTraceElement> frames = new ArrayList<>();
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            if (thread == Thread.currentThread()
                    || Stream.of(stack).anyMatch(frame -> frame.getMethodName().equals("main"))) {
                frames.addAll(List.of(stack));
            } else if (!thread.isDaemon()) { // those of tasks are daemons
                Stream.of(stack)
                        .filter(frame -> organisations.contains(Organisations.of(frame.getClassName())))
                        .forEach(frames::add);
            }
        });
        return frames;
    }
}
