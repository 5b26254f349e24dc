"""Writes the files of FilesOfOthersTest into the current directory. Needs duckdb, pyarrow and fastavro."""
import struct
from datetime import date, datetime, timezone
from decimal import Decimal

import duckdb
import fastavro
import pyarrow
import pyarrow.parquet

db = duckdb.connect()
db.sql("set timezone = 'UTC'")
db.sql("""create table nested as select
    'x' as unused, 4294967295::uinteger as small_count, 18446744073709551615::ubigint as large_count,
    -12.34::decimal(6, 2) as price, 1234567890123456789012.345::decimal(30, 3) as debt, 'Zoë, "Z"' as full_name,
    date '1969-12-31' as day, timestamptz '1969-12-31 23:59:59.123456' as seen,
    [1, null, 3] as marks, map {'a': 1.5::double} as weights, {'unused': 1, 'zip_code': 7} as address""")
db.sql("insert into nested (unused) values ('y')")
db.sql("copy nested to 'duckdb.parquet'")
db.sql("copy nested to 'duckdb-v2-zstd.parquet' (parquet_version v2, compression zstd)")
db.sql("copy nested to 'duckdb.json'")
db.sql("copy (select * exclude (marks, weights, address) from nested) to 'duckdb.csv'")
db.sql("copy (from nested limit 0) to 'duckdb-empty.parquet'")

table = pyarrow.parquet.read_table("duckdb.parquet")
for name, rows, options in [
    ("int96-gzip", table, dict(use_deprecated_int96_timestamps=True, use_compliant_nested_type=False, compression="gzip")),
    ("v2-lz4", table, dict(data_page_version="2.0", compression="lz4", write_page_checksum=True, row_group_size=1)),
    ("brotli", table, dict(compression="brotli")),
    ("empty", table.slice(0, 0), {}),
]:
    pyarrow.parquet.write_table(rows, f"arrow-{name}.parquet", store_schema=False, **options)

columns = {
    "unused": ({"type": "array", "items": "string"}, ["x"]),
    "small_count": ("long", 2**32 - 1),
    "large_count": ({"type": "bytes", "logicalType": "decimal", "precision": 20}, Decimal(2**64 - 1)),
    "price": ({"type": "fixed", "name": "P", "size": 3, "logicalType": "decimal", "precision": 6, "scale": 2}, Decimal("-12.34")),
    "debt": ({"type": "bytes", "logicalType": "decimal", "precision": 30, "scale": 3}, Decimal("1234567890123456789012.345")),
    "full_name": ("string", 'Zoë, "Z"'),
    "day": ({"type": "int", "logicalType": "date"}, date(1969, 12, 31)),
    "seen": ({"type": "long", "logicalType": "timestamp-micros"}, datetime(1969, 12, 31, 23, 59, 59, 123456, timezone.utc)),
    "marks": ({"type": "array", "items": ["null", "int"]}, [1, None, 3]),
    "weights": ({"type": "map", "values": "float"}, {"a": 1.5}),
    "address": ({"type": "record", "name": "A", "fields": [{"name": "zip_code", "type": "int"}]}, {"zip_code": 7}),
}
schema = {"type": "record", "name": "Row", "fields": [{"name": n, "type": [t, "null"]} for n, (t, _) in columns.items()]}
rows = [{n: v for n, (_, v) in columns.items()}, dict.fromkeys(columns)]
for name, part, codec in [("deflate", rows, "deflate"), ("xz", rows, "xz"), ("empty", [], "null")]:
    with open(f"fastavro-{name}.avro", "wb") as file:
        fastavro.writer(file, schema, part, codec=codec, sync_interval=1)

odd = {
    "nothing": pyarrow.nulls(1),
    "empty": pyarrow.array([[]]),
    "seconds": pyarrow.array([-90], pyarrow.duration("s")),
    "nanos": pyarrow.array([[90]], pyarrow.list_(pyarrow.duration("ns"))),
    "millis": pyarrow.array([90], pyarrow.duration("ms")),
    "micros": pyarrow.array([90], pyarrow.duration("us")),
}
pyarrow.parquet.write_table(pyarrow.table(odd), "arrow-odd-types.parquet")

db.sql("copy (select interval '1 day 1.5 seconds' as took, interval '14 months 3 days' as term) to 'duckdb-intervals.parquet'")
interval = {"type": "fixed", "name": "I", "size": 12, "logicalType": "duration"}
with open("fastavro-intervals.avro", "wb") as file:
    fields = [{"name": "took", "type": interval}, {"name": "term", "type": dict(interval, name="J")}]
    row = {"took": struct.pack("<3I", 0, 1, 1500), "term": struct.pack("<3I", 14, 3, 0)}
    fastavro.writer(file, {"type": "record", "name": "Row", "fields": fields}, [row])

with open("fastavro-null-rows.avro", "wb") as file:
    fastavro.writer(file, ["null", columns["address"][0]], [{"zip_code": 7}, None, {"zip_code": 8}])
