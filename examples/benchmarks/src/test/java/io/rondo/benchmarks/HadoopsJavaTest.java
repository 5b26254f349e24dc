package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.benchmarks.owncode.OwnCode;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import org.junit.jupiter.api.Test;

class HadoopsJavaTest {
    @Test
    void theJobsThatHadoopLoadsAreCompiledForItsJava() throws IOException {
        try (InputStream code = OwnCode.class.getResourceAsStream("OwnCode.class")) {
            assertEquals(
                    ClassFile.JAVA_17_VERSION,
                    ClassFile.of().parse(code.readAllBytes()).majorVersion());
        }
    }
}
