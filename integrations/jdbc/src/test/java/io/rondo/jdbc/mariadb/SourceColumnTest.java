package io.rondo.jdbc.mariadb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jdbc.read.SourceColumn;
import java.sql.Types;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SourceColumnTest {
    /** As JSON 75 is below 150, and as text above it, so such ranges would overlap. */
    @Test
    void theJsonOfMySqlBoundsNoRange() {
        SourceColumn json = new SourceColumn(new MariaDbRawValues(), "j", "j", "JSON", Types.LONGVARCHAR, 0);
        assertEquals(Optional.empty(), new MariaDbRawValues().bound(json, "75"));
    }
}
