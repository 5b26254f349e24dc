-- input
-- The right sides lack the lowest tenth of the left side's keys, and have each of their own keys once.
CREATE MACRO keys(n, i) AS (n // 10 + permuted(n, i))::INT;
CREATE MACRO table_of(n, key1, key2, key3) AS TABLE
  SELECT key1::INT AS id1, key2::INT AS id2, key3::INT AS id3, 'id' || id1 AS id4, 'id' || id2 AS id5, 'id' || id3 AS id6,
    round(100 * fraction(i, 3), 6) AS amount
  FROM range(n) numbers(i);
COPY (FROM table_of(sized(1e7), below(10, i, 1), below(sized(1e4), i, 2), permuted(sized(1e7), permuted(sized(1e7), i))))
  TO 'facts.parquet';
COPY (FROM table_of(10, keys(10, i), 0, 0)) TO 'small.parquet';
COPY (FROM table_of(sized(1e4), below(10, i, 4), keys(sized(1e4), i), 0)) TO 'medium.parquet';
COPY (FROM table_of(sized(1e7), below(10, i, 5), below(sized(1e4), i, 6), keys(sized(1e7), i))) TO 'large.parquet';
-- query 1
SELECT a.*, b.id4, b.amount FROM 'facts.parquet' a JOIN 'small.parquet' b ON a.id1 = b.id1
-- query 2
SELECT a.*, b.id1, b.id4, b.id5, b.amount FROM 'facts.parquet' a JOIN 'medium.parquet' b ON a.id2 = b.id2
-- query 3
SELECT a.*, b.id1, b.id4, b.id5, b.amount FROM 'facts.parquet' a LEFT JOIN 'medium.parquet' b ON a.id2 = b.id2
-- query 4
SELECT a.*, b.id1, b.id4, b.id5, b.amount FROM 'facts.parquet' a JOIN 'medium.parquet' b ON a.id5 = b.id5
-- query 5
SELECT a.*, b.id1, b.id2, b.id4, b.id5, b.id6, b.amount FROM 'facts.parquet' a JOIN 'large.parquet' b ON a.id3 = b.id3
