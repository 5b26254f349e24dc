package io.rondo.engine.executed.attempt;

/** Marks the exceptions that the user's code throws. */
public final class UserCode {
    private UserCode() {}

    /** A call of the user's mapper or reducer. */
    public interface Call {
        void run() throws Exception;
    }

    /** Wraps an exception that the user's code threw. */
    public static final class Failed extends Exception {
        private static final long serialVersionUID = 1L;

        public Failed(Throwable cause) {
            super(null, cause); // null, since a message would be made by the cause's toString, which may fail
        }
    }

    /**
     * Calls the user's code, and wraps what it throws.
     *
     * @param check throws an earlier failure of the engine, which the user's code may have caught or wrapped
     */
    public static void call(Call check, Call call) throws Exception {
        try {
            call.run();
        } catch (Exception | Error e) {
            check.run();
            throw failure(e);
        }
        check.run();
    }

    /** The exception to throw when user code has thrown {@code e}. Only the attempt's state tells whether that was cancelled. */
    static Exception failure(Throwable e) {
        if (isJvmFailure(e)) {
            throw (Error) e;
        }
        return new Failed(e);
    }

    /**
     * Whether the error is a failure of the JVM, such as a lack of memory. Endless recursion is a fault of the code.
     */
    static boolean isJvmFailure(Throwable e) {
        return e instanceof VirtualMachineError && !(e instanceof StackOverflowError);
    }
}
