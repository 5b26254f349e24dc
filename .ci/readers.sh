# shellcheck shell=bash
# Sourced: provides a Python with pandas, Polars and DuckDB, for the test in which they read Rondo's outputs. Debian has only the first.

find_readers() {
  local pandas=3.0.6 polars=1.44.2 duckdb=1.5.1
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/rondo/pandas-$pandas-polars-$polars-duckdb-$duckdb
  if [ -z "${RONDO_READERS_PYTHON:-}" ]; then
    if [ ! -e "$prefix/complete" ]; then
      if ! command -v micromamba >/dev/null; then
        echo 'A test needs RONDO_READERS_PYTHON to name a Python with pandas, PyArrow, Polars and DuckDB, or micromamba to install one.' >&2
        return 1
      fi
      rm -rf "$prefix"
      micromamba create -q -y -p "$prefix" --override-channels -c conda-forge \
        python=3.12 pyarrow "pandas=$pandas" "polars=$polars" "python-duckdb=$duckdb"
      touch "$prefix/complete"
    fi
    export RONDO_READERS_PYTHON=$prefix/bin/python
  fi
  export RONDO_NEEDS_READERS=1
}

find_readers
