package io.rondo.cli;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Arguments: what each task does, the number of tasks, the output, and a file for which tasks may wait. */
public final class PrintingJob implements Program {
    private static final ExecutorService POOL = Executors.newSingleThreadExecutor(new DaemonThreads("of-job"));

    @Override
    public void define(Plan plan, Args args) {
        int tasks = Integer.parseInt(args.get(1));
        plan.read(Range.of(tasks, tasks))
                .map(new Printer(args.get(0), args.get(3)), String.class, String.class)
                .write(Text.values(args.get(2)));
    }

    private record Printer(String deed, String gate) implements Mapper<Long, Void, String, String> {
        @Override
        public void map(Long task, Void none, Emitter<String, String> out) throws Exception {
            switch (deed) {
                case "all" -> inAllWays(task);
                case "line" -> System.out.println("line " + task);
                case "pool" ->
                    POOL.submit(() -> System.out.println("pool " + task)).get();
                case "throw" -> throw new IOException("outer", new IllegalStateException("inner"));
                case "count" -> countUntilGate();
                case "crash" -> crash();
                default -> out.emit("silent", "silent");
            }
        }

        private static void inAllWays(long task) throws InterruptedException {
            System.out.println("out é " + task);
            System.out.close();
            System.err.println("err " + task);
            java.util.logging.Logger.getLogger("my.job").info("jul " + task);
            LoggerFactory.getLogger("my.job").info("slf4j {}", task);
            Thread own = new Thread(() -> System.out.print("thread " + task));
            own.start();
            own.join();
        }

        private void countUntilGate() throws InterruptedException {
            for (int i = 0; !Files.exists(Path.of(gate)); i++) {
                System.out.println(i);
                TimeUnit.MILLISECONDS.sleep(20);
            }
            System.out.println("done");
        }

        private static void crash() throws Exception {
            new ProcessBuilder("sh", "-c", "cat; echo from a shell")
                    .inheritIO()
                    .start()
                    .waitFor();
            System.out.print("last words");
            Field field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
            field.setAccessible(true);
            field.getType().getMethod("putLong", long.class, long.class).invoke(field.get(null), 0L, 0L);
        }
    }

    /** Matches what the deed "all" prints. */
    static String allOf(int task) {
        return "(?s)out é #\nerr #\n.*jul #\n\\S+ INFO  my.job: slf4j #\nthread #".replace("#", Integer.toString(task));
    }
}
