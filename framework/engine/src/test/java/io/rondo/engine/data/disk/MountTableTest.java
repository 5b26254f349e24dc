package io.rondo.engine.data.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountTableTest {
    private static final MountTable TABLE = new MountTable("""
            21 20 8:1 /a /my\\040out rw - ext4 /dev/sda1 rw
            20 1 8:1 / / rw - ext4 /dev/sda1 rw
            22 20 0:30 / /data/covered rw - tmpfs none rw
            23 20 0:31 / /data rw - tmpfs none rw
            24 23 0:32 / /data/out/day=1 rw - tmpfs none rw
            """);

    @ParameterizedTest
    @CsvSource({
        "/my out,       /my out",
        "/my,",
        "/my out/below,",
        "/data,         /data",
        "/data/covered,",
        "/data/out,     /data/out/day=1"
    })
    void onlyVisibleMountsCount(String path, String mount) {
        assertEquals(Optional.ofNullable(mount), TABLE.within(path));
    }
}
