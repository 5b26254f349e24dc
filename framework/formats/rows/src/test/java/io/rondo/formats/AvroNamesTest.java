package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.row.Column;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AvroNamesTest {
    record Shoe(@Column("größe") int size$) {}

    record Price(@Column("Price (EUR)") int euros) {}

    record Plain(int euros) {}

    @Test
    void aColumnWithSuchANameIsWrittenUnderThatOfItsComponent() throws IOException {
        MemoryFile file = MemoryFile.of(Avro.rows("out"), Price.class, List.of(new Price(2)));

        assertEquals(List.of(new Price(2)), file.rows(Avro.rows("in", Price.class)));
        assertEquals(List.of(new Plain(2)), file.rows(Avro.rows("in", Plain.class)));
    }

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
