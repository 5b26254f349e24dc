package io.rondo.mapreduce.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedStaticsTest {
    public static final class Task {}

    /** Defines its own {@link Task}, and may hide the class file, as for a class that is generated. */
    private static Optional<String> reason(boolean readable, List<String> words, StackTraceElement... stack)
            throws IOException {
        byte[] code = JobClasses.code(Task.class).orElseThrow();
        ClassLoader job = new ClassLoader(Task.class.getClassLoader()) {
            {
                defineClass(Task.class.getName(), code, 0, code.length);
            }

            @Override
            public URL getResource(String name) {
                return readable ? super.getResource(name) : null;
            }
        };
        return new SharedStatics(new ProgramCode(job, words, List.of(stack))).passedInStatics();
    }

    @Test
    void aGeneratedClassOnTheDriversStackIsIgnored() throws IOException {
        StackTraceElement frame = new StackTraceElement(Task.class.getName(), "run", null, -1);
        assertEquals(Optional.empty(), reason(false, List.of(), frame));
    }

    @Test
    void codeThatCannotBeReadMayUseStaticFields() throws IOException {
        List<String> words = List.of(Task.class.getName());
        assertEquals(Optional.empty(), reason(true, words));
        assertTrue(reason(false, words).orElseThrow().contains("cannot read the code of " + Task.class.getName()));
    }
}
