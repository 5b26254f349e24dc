-- input
COPY (
  SELECT format('id{:03d}', below(100, i, 1)) AS id1, format('id{:03d}', below(100, i, 2)) AS id2,
    format('id{:010d}', below(sized(1e5), i, 3)) AS id3,
    below(100, i, 4)::INT AS id4, below(100, i, 5)::INT AS id5, below(sized(1e5), i, 6)::INT AS id6,
    1 + below(5, i, 7)::INT AS v1, 1 + below(15, i, 8)::INT AS v2, round(100 * fraction(i, 9), 6) AS v3
  FROM range(sized(1e7)) numbers(i)
) TO 'rows.parquet';
-- query 1
SELECT id1, sum(v1)::BIGINT FROM 'rows.parquet' GROUP BY ALL
-- query 2
SELECT id1, id2, sum(v1)::BIGINT FROM 'rows.parquet' GROUP BY ALL
-- query 3, rounding mean
SELECT id3, sum(v1)::BIGINT, avg(v3) AS mean FROM 'rows.parquet' GROUP BY ALL
-- query 4, rounding v1 v2 v3
SELECT id4, avg(v1) AS v1, avg(v2) AS v2, avg(v3) AS v3 FROM 'rows.parquet' GROUP BY ALL
-- query 5, rounding v3
SELECT id6, sum(v1)::BIGINT, sum(v2)::BIGINT, sum(v3) AS v3 FROM 'rows.parquet' GROUP BY ALL
-- query 6, rounding middle spread
SELECT id4, id5, median(v3) AS middle, stddev_samp(v3) AS spread FROM 'rows.parquet' GROUP BY ALL
-- query 7
SELECT id3, max(v1) - min(v2) FROM 'rows.parquet' GROUP BY ALL
-- query 8, rounding v3
SELECT id6, unnest(max(v3, 2)) AS v3 FROM 'rows.parquet' GROUP BY id6
-- query 9, rounding covariance
SELECT id2, id4, covar_pop(v1, v2) + 100 AS covariance FROM 'rows.parquet' GROUP BY ALL
-- query 10, rounding v3
SELECT id1, id2, id3, id4, id5, id6, sum(v3) AS v3, count(*) FROM 'rows.parquet' GROUP BY ALL
