package io.rondo.client.engine;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import org.junit.jupiter.api.Test;

class EngineProviderTest {
    @Test
    void aMissingEngineNamesItsArtifact() {
        String message = assertThrows(RondoException.class, () -> EngineProvider.named("other", "rondo-other"))
                .getMessage();
        assertTrue(message.contains("Add io.rondo:rondo-other"), message);
    }
}
