-- input
CREATE TABLE messages AS
  SELECT i, 'user:' || letters(mostly_low(sized(5e5), i, 1), 0)[:24] AS sender, 1700000000000000 + 50000 * i AS micros,
    {'action': if(below(25, i, 2) = 0, 'remove', 'add'), 'topic': any_of(['like', 'like', 'like', 'follow', 'follow', 'post'], i, 3),
     'revision': letters(i, 4)[:13],
     'content': {'text': repeat(noun(i, 5) || ' ' || noun(i, 6) || ' é ', 1 + below(8, i, 7)) || '"' || noun(i, 8) || '"',
       'languages': [any_of(['en', 'ja', 'pt'], i, 9)],
       'about': {'digest': letters(i, 10) || letters(i, 11), 'address': 'posts/' || letters(i, 12) || '/' || letters(i, 13)}},
     'digest': letters(i, 14) || letters(i, 15)} AS change
  FROM range(sized(2.1e6)) numbers(i);
CREATE MACRO quarter_of_messages(n) AS TABLE SELECT * EXCLUDE i FROM messages WHERE i % 4 = n;
COPY (FROM quarter_of_messages(0)) TO 'messages-0.json' (FORMAT json);
COPY (FROM quarter_of_messages(1)) TO 'messages-1.json' (FORMAT json);
COPY (FROM quarter_of_messages(2)) TO 'messages-2.json' (FORMAT json);
COPY (FROM quarter_of_messages(3)) TO 'messages-3.json' (FORMAT json);
COPY (FROM quarter_of_messages(0)) TO 'messages-0.json.gz' (FORMAT json);
COPY (FROM quarter_of_messages(1)) TO 'messages-1.json.gz' (FORMAT json);
COPY (FROM quarter_of_messages(2)) TO 'messages-2.json.gz' (FORMAT json);
COPY (FROM quarter_of_messages(3)) TO 'messages-3.json.gz' (FORMAT json);
COPY (
  SELECT i AS id, below(sized(5e4), i, 1) AS account, any_of(['EUR', 'EUR', 'CHF', 'JPY'], i, 2) AS currency,
    (0.01 * (mostly_low(1e7, i, 3) - 1000))::DECIMAL(12, 2) AS net, any_of([0, 0.026, 0.081, 0.2], i, 4)::DECIMAL(5, 4) AS rate,
    if(below(4, i, 5) = 0, 0.01 * below(500, i, 6), NULL)::DECIMAL(12, 2) AS fee
  FROM range(sized(2e7)) numbers(i)
) TO 'bookings.parquet';
COPY (
  SELECT below(sized(3e6), i, 1) AS id, TIMESTAMP '2025-01-01' + to_seconds(permuted(sized(1e7), i)) AS changed,
    noun(id, 2) || ' ' || noun(id, 3) AS name, noun(id, 2) || id || '@' || noun(i, 4) || '.example' AS mail,
    if(below(3, i, 5) = 0, NULL, '+' || (1e10::BIGINT + below(9e9, id, 6))) AS phone, noun(i, 7) || ' lane ' || below(200, i, 8) AS street,
    'town ' || mostly_low(5000, i, 9) AS town, upper(noun(id, 10)[:2]) AS region, any_of(['trial', 'paying', 'gone'], i, 11) AS state,
    DATE '1950-01-01' + below(20000, id, 12)::INT AS joined, below(500, i, 13)::INT AS visits, below(100000, i, 14) AS miles,
    round(5000 * fraction(i, 15), 2) AS credit, if(below(5, i, 16) = 0, NULL, below(1000, i, 17) / 1000) AS rating,
    below(2, i, 18) = 0 AS verified, any_of(['web', 'phone', 'desk'], i, 19) AS channel
  FROM range(sized(1e7)) numbers(i)
) TO 'members.parquet';
COPY (
  SELECT 'v' || letters(mostly_low(sized(5e5), visit, 1), 0)[:10] AS visitor,
    TIMESTAMP '2025-03-01' + to_milliseconds(visit * (2592000000 // sized(1.5e6)) + below(2400000, i, 2)) AS moment,
    '/' || noun(i, 3) || '/' || mostly_low(10000, i, 4) AS page
  FROM (SELECT i, 3 * i // 20 + below(500, i, 5) AS visit FROM range(sized(1e7)) numbers(i))
) TO 'clicks.parquet';
COPY (
  SELECT below(sized(5e5), i, 1) AS origin, permuted(sized(5e5), mostly_low(sized(5e5), i, 2)) AS target
  FROM range(sized(5e6)) numbers(i)
) TO 'links.parquet';
COPY (
  SELECT i AS id, TIMESTAMP '2025-01-01' + to_microseconds((31536e9 / sized(4e7) * i)::BIGINT) AS moment, noun(i, 1) AS shelf,
    below(1e6, i, 2) AS buyer, round(100 * fraction(i, 3), 2) AS price
  FROM range(sized(4e7)) numbers(i)
) TO 'sales.parquet';
COPY (SELECT *, moment::DATE AS sold FROM 'sales.parquet') TO 'sales' (FORMAT parquet, PARTITION_BY sold);
-- query 1
SELECT change.topic, count(*), count(DISTINCT sender)
FROM read_ndjson('messages-*.json', columns = {sender: 'VARCHAR', change: 'STRUCT(action VARCHAR, topic VARCHAR)'})
WHERE change.action = 'add' GROUP BY ALL
-- query 2
SELECT sender, max(micros) - min(micros) AS span
FROM read_ndjson('messages-*.json.gz', columns = {sender: 'VARCHAR', micros: 'BIGINT', change: 'STRUCT(action VARCHAR, topic VARCHAR)'})
WHERE change.action = 'add' AND change.topic = 'post' GROUP BY ALL ORDER BY span DESC, sender DESC LIMIT 3
-- query 3, rounding mean
SELECT account, currency, sum(net), sum(net * rate), sum(fee), avg(net) AS mean FROM 'bookings.parquet' GROUP BY ALL
-- query 4
FROM 'members.parquet' QUALIFY row_number() OVER (PARTITION BY id ORDER BY changed DESC) = 1
-- query 5
SELECT visitor, min(moment), max(moment), count(*)
FROM (SELECT *, sum((pause >= INTERVAL 30 MINUTES IS NOT FALSE)::INT) OVER (PARTITION BY visitor ORDER BY moment) AS visit
      FROM (SELECT visitor, moment, moment - lag(moment) OVER (PARTITION BY visitor ORDER BY moment) AS pause FROM 'clicks.parquet'))
GROUP BY visitor, visit
-- query 6, rounding weight
WITH RECURSIVE links AS MATERIALIZED (FROM 'links.parquet'),
  pages AS MATERIALIZED (SELECT origin AS page, count(*) AS degree FROM links GROUP BY ALL),
  ranks(round, page, degree, weight) AS (
    SELECT 0, page, degree, 1::DOUBLE FROM pages
    UNION ALL
    SELECT (SELECT max(round) + 1 FROM ranks) AS next, page, degree, 0.15 + 0.85 * coalesce(received, 0)
    FROM pages LEFT JOIN (
      SELECT target AS page, sum(weight / degree) AS received FROM links JOIN ranks ON origin = page GROUP BY target) USING (page)
    WHERE next <= 5)
SELECT page, weight FROM ranks WHERE round = 5
-- query 7
SELECT shelf, count(DISTINCT buyer) FROM 'sales/*/*.parquet' WHERE sold >= DATE '2025-12-25' GROUP BY ALL
-- query 8
SELECT shelf, count(DISTINCT buyer) FROM 'sales.parquet' WHERE moment >= TIMESTAMP '2025-12-25' GROUP BY ALL
