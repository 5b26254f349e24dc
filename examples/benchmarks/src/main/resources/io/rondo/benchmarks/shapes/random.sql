-- Draws that depend only on a row's number and on the number of the draw, so that each run makes the same files.
CREATE MACRO below(n, i, draw) AS (hash(i::BIGINT * 101 + draw) % n::UBIGINT)::BIGINT;
CREATE MACRO fraction(i, draw) AS (below(1000000000000, i, draw) + 0.5)::DOUBLE / 1e12;
CREATE MACRO mostly_low(n, i, draw) AS floor(n * pow(fraction(i, draw), 3))::BIGINT;
CREATE MACRO any_of(choices, i, draw) AS choices[1 + below(len(choices), i, draw)];
CREATE MACRO letters(i, draw) AS md5(i || '/' || draw);
CREATE MACRO noun(i, draw) AS any_of(
  string_split('alder birch cedar daisy elm fern gorse hazel iris juniper kelp larch maple nettle oak poplar quince'
    || ' rowan sedge thyme umbel violet willow yarrow aspen bramble clover dogwood elder foxglove ginkgo heather', ' '), i, draw);
CREATE MACRO sized(n) AS greatest(10, round(n * getvariable('scale')))::BIGINT;
-- Each number below n once, since the factor is a prime.
CREATE MACRO permuted(n, i) AS i::BIGINT * 1618033999 % n;
