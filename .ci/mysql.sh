# shellcheck shell=bash
# Sourced: names MySQL's server in RONDO_MYSQLD, for its tests. Debian's mysqld is MariaDB.

find_mysql() {
  local version=8.4.2
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/rondo/mysql-$version
  if [ -n "${RONDO_MYSQLD:-}" ]; then return 0; fi
  if [ ! -e "$prefix/complete" ]; then
    if ! command -v micromamba >/dev/null; then
      echo 'Tests of MySQL need the path of its mysqld in RONDO_MYSQLD, or micromamba to install it.' >&2
      return 1
    fi
    rm -rf "$prefix"
    micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "mysql-server=$version"
    touch "$prefix/complete"
  fi
  export RONDO_MYSQLD=$prefix/bin/mysqld
}

find_mysql
