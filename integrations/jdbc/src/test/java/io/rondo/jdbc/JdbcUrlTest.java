package io.rondo.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.JointSink;
import io.rondo.jdbc.connection.JdbcUrl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcUrlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db:5432/shop?user=a@b&password=se@cret&ssl=true",
                "jdbc:mysql://ann:se?cret@db/shop",
                "jdbc:aws-wrapper:mysql://ann:secret@db/shop",
                "jdbc:sqlserver://db;user=ann;password={se;cret}",
                "jdbc:oracle:thin:ann/secret@db:1521/shop",
                "jdbc:db2://db:50000/shop:password=secret;",
                "jdbc:teradata://db/PASSWORD=secret,USER=ann"
            })
    void namesAndMessagesHaveTheHostAndNoPassword(String text) {
        JdbcUrl url = Dialects.url(text);
        assertTrue(url.toString().matches("jdbc:.*[/:]db\\b.*"), url::toString);
        assertFalse((url + url.hiddenIn("Cannot reach " + url.forDriver())).contains("cret"));
    }

    private static Map<String, String> passwords(JdbcUrl url) {
        Map<String, String> properties = new HashMap<>(url.dialect().properties(url.text()));
        properties.remove("prepareThreshold");
        return properties;
    }

    @Test
    void theDriverOfPostgresGetsThePasswordBesideTheUrl() {
        JdbcUrl url = Dialects.url("jdbc:postgresql://db/shop?password=a%26b&user=ann");
        assertEquals("jdbc:postgresql://db/shop?user=ann", url.forDriver());
        assertEquals(Map.of("password", "a&b"), passwords(url));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "secret",
                "postgres://ann:secret@db",
                "jdbc:postgresql://ann:secret@db/shop",
                "jdbc:mariadb://ann:secret@db/shop",
                "jdbc:postgresql://db/shop;password=secret",
                "jdbc:postgresql://db/shop?password=%secret"
            })
    void aMalformedUrlIsRefusedWithoutBeingQuoted(String text) {
        assertFalse(assertThrows(IllegalPlan.class, () -> passwords(Dialects.url(text)))
                .getMessage()
                .contains("secret"));
    }

    @Test
    void thePasswordOfAClientsKeyIsInNoUrlThatTheDriverLogs() {
        assertEquals(
                "jdbc:postgresql://db/shop?user=ann",
                Dialects.url("jdbc:postgresql://db/shop?sslpassword=secret&user=ann")
                        .forDriver());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:mysql://db/shop?trustCertificateKeyStorePassword=hunter2&user=ann",
                "jdbc:sqlserver://db;accessToken=hunter2;user=ann",
                "jdbc:sqlserver://db;clientKeyPassword={a;hunter2}"
            })
    void aMessageThatQuotesOneParameterShowsNoSecret(String text) {
        assertFalse(Dialects.url(text)
                .hiddenIn("Bad parameters: " + text.split("[?;]", 2)[1])
                .contains("hunter2"));
    }

    private static Object group(String url) {
        record Sale(long id) {}
        return ((JointSink<?, ?>) Jdbc.database("jdbc:postgresql:" + url).table("sales", Sale.class)).group();
    }

    @Test
    void spellingsOfOneUrlShareACommitter() {
        assertEquals(group("//db/shop?user=ann&ssl=true"), group("//DB:5432/shop?ssl=true&password=x&user=ann"));
        assertEquals(group("shop"), group("//localhost/shop?"));
        for (String other : List.of("//db/Shop?user=ann", "//db:54321/shop?user=ann", "//db/shop?user=bob")) {
            assertNotEquals(group("//db/shop?user=ann"), group(other));
        }
    }

    @Test
    void namesAreQuotedAsTheDatabaseNeedsIt() {
        assertEquals("\"a.b\".\"c\"\"d\"", Jdbc.database("jdbc:sqlite:shop").quoted("a.b", "c\"d"));
        assertEquals("`a``b\"`", Jdbc.database("jdbc:mariadb://db/shop").quoted("a`b\""));
        for (String name : List.of("", "a\0", "a\\")) {
            assertThrows(
                    IllegalPlan.class,
                    () -> Jdbc.database("jdbc:clickhouse://db").quoted(name));
        }
    }
}
