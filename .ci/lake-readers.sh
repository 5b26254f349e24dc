# shellcheck shell=bash
# Sourced: installs the other engines that read and compact Rondo's Iceberg tables in YearTest.

find_lake_readers() {
  local pyiceberg=0.11.1 peer=$PWD/examples/benchmarks/peers/lake
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/rondo/pyiceberg-$pyiceberg
  if [ ! -e "$prefix/complete" ]; then
    rm -rf "$prefix"
    micromamba create -q -y -p "$prefix" --override-channels -c conda-forge \
      "pyiceberg=$pyiceberg" pyarrow=25.0.0 sqlalchemy=2.1.4 psycopg2=2.9.11
    touch "$prefix/complete"
  fi
  ./mvnw -B -q -f "$peer/pom.xml" package dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory=target/lib
  export RONDO_PYICEBERG=$prefix/bin/python RONDO_SPARK_LAKE="$peer/target/classes:$peer/target/lib/*"
}

find_lake_readers
