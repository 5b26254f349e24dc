package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.row.Column;
import java.util.List;
import org.junit.jupiter.api.Test;

class AvroNamesTest {
    record Shoe(@Column("größe") int size) {}

    record Shelf(List<Shoe> shoes) {}

    @Test
    void aNameThatOtherReadersWouldRefuseIsNotWritten() {
        for (Class<?> type : List.<Class<?>>of(Shoe.class, Shelf.class)) {
            String message = assertThrows(
                            IllegalPlan.class, () -> Avro.rows("out").format().forValues(type))
                    .getMessage();
            assertTrue(message.contains("größe") && message.contains("ASCII"), message);
        }
    }
}
