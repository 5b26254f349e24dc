# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with launch.sh
# Sourced by launch.sh: builds a clone into .rondo/ when its sources have changed.

# The lib directory of one set of modules is current when nothing it is made of is newer than its stamp.
is_current() { # stamp, modules
  [ -f "$1" ] || return 1
  local newer
  # shellcheck disable=SC2086 # a word for each module
  newer=$(cd "$root" && find pom.xml bin/lib/jvm-flags.txt framework coordination dfs jobmaster commit worker clients \
    integrations/{jdbc,drivers,s3,iceberg,mapreduce,excel,orc} examples/{jobs,load} ${2//,/ } \
    \( -name target -o -name .jqwik-database -o -path '*/src/test' \) -prune -o -type f -newer "$1" -print -quit 2>/dev/null)
  [ -z "$newer" ]
}

# The pinned Maven, which the wrapper fetches once. Where it cannot, a Maven in the PATH may still reach a mirror.
maven() (
  # A debugger's agent is meant for the job, and would make Maven wait.
  JAVA_TOOL_OPTIONS=$(without_debugger "${JAVA_TOOL_OPTIONS:-}") JDK_JAVA_OPTIONS=$(without_debugger "${JDK_JAVA_OPTIONS:-}")
  if command -v mvn >/dev/null && ! wrapper_starts; then
    printf 'mvnw cannot fetch its Maven, so %s is used.\n' "$(command -v mvn)" >&2
    mvn "$@"
  else
    "$root/mvnw" "$@"
  fi
)

without_debugger() { # options
  printf '%s' "$1" | sed -E 's/-(agentlib:jdwp|Xrunjdwp)[^ ]*//g'
}

wrapper_starts() {
  set -- "$root/mvnw" --version
  if command -v timeout >/dev/null; then set -- timeout 120 "$@"; fi # behind a silent firewall, wget tries for most of an hour
  "$@" >/dev/null 2>&1 9<&-
}

# Runs Maven in the clone, or fails with the end of its output.
maven_build() { # arguments
  (cd "$root" && maven -B -q "$@") >"$root/.rondo/build.log" 2>&1 && return 0
  tail -n 30 "$root/.rondo/build.log" >&2
  fail "The build failed; the whole log is in $root/.rondo/build.log."
}

# Builds the modules, and puts their jars and libraries into .rondo/NAME. A module with a file integration.properties gets a directory
# of its own instead, for what is not in NAME already: see Integrations.java.
build() { # name, modules, a profile that has them
  local stamp=$root/.rondo/$1/stamp new=$root/.rondo/$1.new
  if [ -n "$installed" ] || is_current "$stamp" "$2"; then return 0; fi
  is_writable "$root/.rondo" || fail "Cannot write to $root: the first run builds Rondo there. Use a clone that you may write to."
  lock "$root/.rondo"
  if ! is_current "$stamp" "$2"; then
    { [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/javac" ]; } || command -v javac >/dev/null ||
      fail "Rondo is not built yet and there is no javac to build it: this Java is a JRE. Install a JDK 25 or newer."
    require_current_java
    printf 'Building Rondo, once (%s)...\n' "$1" >&2
    local started unfinished=$root/.rondo/$1.unfinished afresh='' module directory required
    started=$(make_temporary)
    resource_names >"$started"
    if [ -e "$unfinished" ]; then afresh=clean; fi # Maven takes what a stopped compiler left for complete
    if [ -f "$stamp" ] && ! cmp -s "$started" "$stamp"; then afresh=clean; fi # and goes on packing a resource that is gone
    : >"$unfinished"
    maven_build "-Pquick${3:+,$3}" -pl "$2" -am ${afresh:+"$afresh"} package dependency:build-classpath \
      -DincludeScope=runtime -Dmdep.outputFile=target/runtime.classpath
    rm "$unfinished"
    rm -rf "$new"
    for module in ${2//,/ }; do
      directory=$new/$1 required=$1
      if [ -f "$root/$module/integration.properties" ]; then
        directory=$new/${module##*/}
        mkdir -p "$directory"
        cp "$root/$module/integration.properties" "$directory"
        required=$(sed -n 's/^requires = //p' "$directory/integration.properties")
      fi
      copy_jars "$root/$module/target" "$directory" "$new/$1" "$new/${required:-$1}"
    done
    rm -f "$stamp"
    for directory in "$new"/*; do
      rm -rf "$root/.rondo/${directory##*/}"
      mv "$directory" "$root/.rondo"
    done
    rmdir "$new"
    mv "$started" "$stamp" # last, and as old as the build's beginning, so that an edit meanwhile is noticed
  fi
  unlock
}

resource_names() {
  (cd "$root" && find . \( -name target -o -name '.?*' \) -prune -o -type f -path '*/src/main/resources/*' -print | LC_ALL=C sort)
}

copy_jars() { # a module's target, directory, two directories whose jars are left out
  local version libraries jar missing=()
  version=$(pom_version "$root")
  IFS=: read -r -a libraries <"$1/runtime.classpath" || true # it ends without a newline
  for jar in "$1"/rondo-*.jar; do # not those of earlier versions, nor sources and Javadoc
    if [[ $jar == *-"$version".jar || ${jar##*/} != *-[0-9]* ]]; then libraries+=("$jar"); fi
  done
  for jar in ${libraries[@]+"${libraries[@]}"}; do
    [[ -e $3/${jar##*/} || -e $4/${jar##*/} ]] || missing+=("$jar")
  done
  mkdir -p "$2"
  [ ${#missing[@]} -eq 0 ] || cp "${missing[@]}" "$2"
}
