package io.rondo.jdbc.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jdbc.sql.SqlWords;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyOriginTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            MADE_UP | k | (SELECT *, ROW_NUMBER ( ) OVER ( ) AS "K" FROM t) q
            MADE_UP | q.k | (SELECT row_number() OVER (PARTITION BY a) k, a FROM t ORDER BY a) q
            MADE_UP | row_number | (SELECT a, row_number() OVER () FROM t) q
            MADE_UP | k | (SELECT row_number() OVER (ORDER BY (SELECT NULL)) k FROM t) q
            MADE_UP | k | (SELECT row_number() OVER (ORDER BY 1) k FROM t) q
            MADE_UP | k | (SELECT row_number() OVER (ORDER BY random()) k FROM t) q
            MADE_UP | k | (SELECT row_number() OVER w k FROM t WINDOW w AS ()) q
            MADE_UP | k | (SELECT a, md5(r::text) k FROM (SELECT a, random() r FROM t) i) q
            MADE_UP | k | (SELECT a, gen_random_uuid() FROM t) AS q (a, k)
            MADE_UP | k | (WITH c (a, k) AS (SELECT a, uuid() FROM t) SELECT * FROM c) q
            MADE_UP | a, k | (SELECT a, @n := @n + 1 AS k FROM t) q
            MADE_UP | random() | t
            COMPUTED | k | (SELECT row_number() OVER (ORDER BY a) k FROM t) q
            COMPUTED | k | (SELECT row_number() OVER w k FROM t WINDOW w AS (ORDER BY a)) q
            COMPUTED | k | (SELECT own(a) k FROM t) q
            COMPUTED | k | (SELECT now() - a k FROM t) q
            COMPUTED | k | (SELECT julianday('now') - a k FROM t) q
            COMPUTED | k | (SELECT unix_timestamp() - a k FROM t) q
            STABLE | k | (SELECT unix_timestamp(a) k FROM t) q
            STABLE | id | (SELECT * FROM (SELECT id, row_number() OVER () n FROM t) i WHERE n = 1) q
            STABLE | a | (SELECT a, random() FROM t) q (a, k)
            STABLE | k | (SELECT concat('random()', a) /* random() */ AS k FROM t WHERE random() < 0.5) q
            STABLE | uuid | (SELECT uuid, random FROM t) q
            STABLE | k | (SELECT ((
            """)
    void aKeyIsFollowedThroughSelectLists(KeyOrigin.Kind expected, String key, String query) {
        assertEquals(expected, new KeyOrigin(List.of(query), Set.of("own")).kindOf(key));
    }

    @Test
    void aKeyIsCutAtItsOwnCommas() {
        assertEquals(List.of("a", "coalesce(b, ',')", "\"c,d\""), SqlWords.items("(a, coalesce(b, ','), \"c,d\")"));
        assertEquals(List.of("(a) + (b)"), SqlWords.items("(a) + (b)"));
    }
}
