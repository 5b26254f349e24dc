package io.rondo.api;

/** Makes a context the {@linkplain TaskContext#current current one} of the calling thread, until it is closed. */
@Internal
public final class CurrentTask implements AutoCloseable {
    private static final ThreadLocal<TaskContext> CONTEXT = new ThreadLocal<>();

    private final TaskContext outer = CONTEXT.get();

    private CurrentTask() {}

    /** The same thread must close the result. */
    public static CurrentTask use(TaskContext context) {
        CurrentTask use = new CurrentTask();
        CONTEXT.set(context);
        return use;
    }

    static TaskContext context() {
        TaskContext context = CONTEXT.get();
        if (context == null) {
            throw new IllegalStateException("TaskContext.current() works only while a task calls your code, and on the"
                    + " thread of that call. Call it in map, reduce or a step's function, and not in define or on a"
                    + " thread of your own. In a test, call your class through MapDriver or ReduceDriver.");
        }
        return context;
    }

    @Override
    public void close() {
        CONTEXT.set(outer);
    }
}
