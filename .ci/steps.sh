# shellcheck shell=bash
# Sourced: runs steps, goes on after one has failed, and reports all failures at the end.

# With these, compiling and linting take less processor time.
export MAVEN_OPTS=${MAVEN_OPTS:--XX:+UseParallelGC -Xms2g -Xmn1g -XX:+UseTransparentHugePages}

# A failed test would keep Maven from testing the modules that depend on its module. With these options Maven goes on and exits
# with 0, so step looks for errors in what it prints.
# shellcheck disable=SC2034
keep_going=(--batch-mode --fail-at-end -Dmaven.test.failure.ignore=true)

logs=$(mktemp -d)
trap 'rm -rf "$logs"' EXIT
touch "$logs/errors" "$logs/results"

has_errors() { # what a step has printed
  if grep -aq 'BUILD SUCCESS' "$1" && ! grep -aq 'Tests run: [1-9]' "$1"; then echo '[ERROR] No test has run.' >>"$1"; fi
  grep -aq '^\[ERROR\]' "$1"
}

step() { # name, command
  local name=$1 began=$SECONDS result=passed
  if ! "${@:2}" 2>&1 | tee "$logs/$name.log" || has_errors "$logs/$name.log"; then
    result=FAILED
    {
      printf '\nErrors of %s:\n' "$name"
      grep -aE '^\[ERROR\] +[^ ]|^\[WARNING\] .*\.java:\[' "$logs/$name.log" || tail -n 20 "$logs/$name.log"
    } >>"$logs/errors"
  fi
  awk -v name="$name" -v result=$result -v seconds=$((SECONDS - began)) '
    /^\[[A-Z]+\] Tests run: .* Skipped: [0-9]+$/ { tests += $4; skipped += $NF }
    END { printf "%-10s %s %5d s%s\n", name, result, seconds, tests ? ", " tests " tests, " skipped " skipped" : "" }
  ' "$logs/$name.log" | tee -a "$logs/results"
}

report() { # fails if a step has failed
  cat "$logs/errors"
  echo
  cat "$logs/results"
  printf '%-17s %5d s\n' 'in all' "$SECONDS"
  [ ! -s "$logs/errors" ]
}
