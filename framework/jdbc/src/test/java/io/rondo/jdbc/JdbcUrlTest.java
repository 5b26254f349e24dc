package io.rondo.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcUrlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db:5432/shop?user=a@b&password=se@cret&ssl=true",
                "jdbc:mysql://ann:se?cret@db/shop",
                "jdbc:sqlserver://db;user=ann;password={se;cret}",
                "jdbc:oracle:thin:ann/secret@db:1521/shop",
                "jdbc:db2://db:50000/shop:password=secret;",
                "jdbc:teradata://db/PASSWORD=secret,USER=ann"
            })
    void namesAndMessagesHaveTheHostAndNoPassword(String text) {
        JdbcUrl url = new JdbcUrl(text);
        assertTrue(url.toString().matches("jdbc:.*[/:]db\\b.*"), url::toString);
        assertFalse((url + url.hiddenIn("Cannot reach " + url.forDriver())).contains("cret"));
    }

    @Test
    void theDriverOfPostgresGetsThePasswordBesideTheUrl() {
        JdbcUrl url = new JdbcUrl("jdbc:postgresql://db/shop?password=a%26b&user=ann");
        assertEquals("jdbc:postgresql://db/shop?user=ann", url.forDriver());
        assertEquals("a&b", url.password());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgres://ann:secret@db",
                "jdbc:postgresql://ann:secret@db/shop",
                "jdbc:postgresql://db/shop;password=secret",
                "jdbc:postgresql://db/shop?password=%secret"
            })
    void aMalformedUrlIsRefusedWithoutBeingQuoted(String text) {
        assertFalse(assertThrows(IllegalPlan.class, () -> new JdbcUrl(text).password())
                .getMessage()
                .contains("secret"));
    }
}
