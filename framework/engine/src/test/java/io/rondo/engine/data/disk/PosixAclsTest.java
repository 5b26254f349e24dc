package io.rondo.engine.data.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PosixAclsTest {
    @TempDir
    Path directory;

    /** The owner may write, the user 4242 may read, and the group may not. */
    private static PosixAcls forOneReader(String kind) {
        ByteBuffer bytes =
                ByteBuffer.allocate(44).order(ByteOrder.LITTLE_ENDIAN).putInt(2);
        for (int[] entry : new int[][] {{1, 6, -1}, {2, 4, 4242}, {4, 0, -1}, {16, 4, -1}, {32, 0, -1}}) {
            bytes.putShort((short) entry[0]).putShort((short) entry[1]).putInt(entry[2]);
        }
        return new PosixAcls(Map.of("system.posix_acl_" + kind, bytes.flip()));
    }

    private void copy(Path model, Path entry) throws IOException {
        new LocalProtection().copy(model.toUri().toString(), entry.toUri().toString());
    }

    @Test
    void aFileGetsTheAclOfItsModel() throws IOException {
        Path old = Files.createFile(directory.resolve("old"));
        Path fresh = Files.createFile(directory.resolve("new"));
        assertTrue(forOneReader("access").giveTo(old));
        copy(old, fresh);
        assertEquals(forOneReader("access"), PosixAcls.of(fresh));
        assertEquals(0640, (int) Files.getAttribute(fresh, "unix:mode") & 0777);
    }

    @Test
    void anInheritedAclGoesIfTheModelHasNone() throws IOException {
        Path old = Files.createFile(directory.resolve("old"));
        assertTrue(forOneReader("default").giveTo(directory));
        Path fresh = Files.createFile(directory.resolve("new"));
        assertFalse(PosixAcls.of(fresh).isEmpty());
        copy(old, fresh);
        assertTrue(PosixAcls.of(fresh).isEmpty());
    }
}
