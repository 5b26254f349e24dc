# shellcheck shell=bash
# Sourced by the commands in bin/: builds what is missing, finds Java, starts a main class.
# Everything that is made lies in .rondo/ of the checkout; remove the directory to start afresh.
# An installation, which is the unpacked archive, has its jars in lib/ and builds nothing.

set -euo pipefail
root=$(cd "${BASH_SOURCE[0]%/*}/../.." && pwd -P)
installed='' jars=$root/.rondo archive='' preloaded=''
if [ -d "$root/lib/engine" ]; then installed=1 jars=$root/lib; fi

json=
for word in "$@"; do
  if [ "$word" = --json ]; then json=1; fi
done

case "$*" in --version | '--version --json' | '--json --version')
  # shellcheck source=bin/lib/version.sh
  . "$root/bin/lib/version.sh"
  print_version "$root" "$json"
  exit 0
  ;;
esac

json_string() { # text
  printf '"%s"' "$(printf '%s' "$1" | tr '\001-\037' ' ' | sed 's/[\\"]/\\&/g')"
}

fail() { # message; with --json also as the document that Command.java prints for a refusal
  printf '%s\n' "$*" >&2
  if [ -n "$json" ]; then
    printf '{"state":"REFUSED","exitCode":2,"failure":{"kind":"USER","code":"launch-failed","message":%s}}\n' "$(json_string "$*")"
  fi
  exit 2
}

find_java() {
  local kind=JDK package=openjdk-17-jdk-headless
  if [ -n "$installed" ]; then kind=JRE package=default-jre-headless; fi
  case "$root" in *:*) fail "Java cannot load classes from $root, since the path has a colon. Move the directory." ;; esac
  if [ -n "${JAVA_HOME:-}" ]; then
    [ -x "$JAVA_HOME/bin/java" ] || fail "JAVA_HOME is $JAVA_HOME, but there is no bin/java in it. Point it to a $kind 17 or newer, or unset it."
    java=$JAVA_HOME/bin/java
  else
    java=$(command -v java) || fail "No java found. Install a $kind 17 or newer (on Debian: apt install $package)."
  fi
}

# The lib directory of one set of modules is current when nothing it is made of is newer than its stamp.
is_current() { # stamp, modules
  [ -f "$1" ] || return 1
  local newer
  # shellcheck disable=SC2086 # a word for each module
  newer=$(cd "$root" && find pom.xml framework coordination dfs jobmaster commit worker clients \
    integrations/{jdbc,drivers,s3,iceberg,mapreduce,excel,orc} examples/{jobs,load} ${2//,/ } \
    \( -name target -o -name .jqwik-database -o -path '*/src/test' \) -prune -o -type f -newer "$1" -print -quit 2>/dev/null)
  [ -z "$newer" ]
}

# All builds write to the same target directories, so there is one at a time. The lock is the kernel's, on an open directory: it ends with
# the processes that hold it, Maven included, however they end.
lock() { # directory
  exec 9<"$1"
  flocked -n && return 0
  printf 'Another command is building; waiting for it.\n' >&2
  flocked || printf 'Cannot lock %s: start no other command until this one has built.\n' "$1" >&2
}

flocked() { # -n to give up at once
  if command -v flock >/dev/null; then
    flock "$@" 9
  else
    perl -e 'flock(STDIN, @ARGV ? 6 : 2) or exit 1' -- "$@" <&9 # macOS has no flock
  fi
}

unlock() {
  exec 9<&-
}

# Without a Maven in the PATH the wrapper fetches one, once.
maven() {
  if command -v mvn >/dev/null; then mvn "$@"; else "$root/mvnw" "$@"; fi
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
      fail "Rondo is not built yet and there is no javac to build it: this Java is a JRE. Install a JDK 17 or newer."
    printf 'Building Rondo, once (%s)...\n' "$1" >&2
    local started unfinished=$root/.rondo/$1.unfinished afresh='' module directory required
    started=$(mktemp)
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
  local libraries jar missing=()
  IFS=: read -r -a libraries <"$1/runtime.classpath" || true # it ends without a newline
  for jar in "$1"/rondo-*.jar ${libraries[@]+"${libraries[@]}"}; do
    [[ $jar == *-sources.jar || -e $3/${jar##*/} || -e $4/${jar##*/} ]] || missing+=("$jar")
  done
  mkdir -p "$2"
  [ ${#missing[@]} -eq 0 ] || cp "${missing[@]}" "$2"
}

# Makes an archive of the classes that small jobs load: an AOT cache from Java 25 on, which also has them linked, and else one for class
# data sharing. A job starts in less than half the time with it. The archive is valid for these jars, their directory and this Java only,
# so it is made again when one of them has changed. Without a valid one the JVM loads classes from the jars.
archive_classes() {
  local key directory=$root/.rondo${preloaded:+/with-$preloaded}
  key=$(class_archive_key)
  use_class_archive "$directory" "$key" && return 0
  if ! is_writable "$directory"; then # who may only read Rondo keeps an archive of their own
    [ -n "${XDG_CACHE_HOME:-${HOME:-}}" ] || return 0
    directory=${XDG_CACHE_HOME:-$HOME/.cache}/rondo/$(printf '%s' "$HOSTNAME $root" | cksum | tr ' ' -)
    use_class_archive "$directory" "$key" && return 0
    is_writable "$directory" || return 0
  fi
  lock "$directory"
  if ! use_class_archive "$directory" "$key"; then
    make_class_archive "$directory"
    printf '%s\n' "$key" >"$directory/classes.of" # last: an interrupted run is repeated, a failed one is not
    use_class_archive "$directory" "$key"
  fi
  unlock
}

is_writable() { # directory, which is made if it is missing
  mkdir -p "$1" 2>/dev/null && [ -w "$1" ]
}

# The JVM compares only the sizes and times of jars, and those of all installations have the same time. It takes them in the order of
# their directory.
class_archive_key() {
  local name
  {
    printf '%s\n' "$root"
    date -r "$java" +%s
    if [ -n "$installed" ]; then
      for name in engine $preloaded; do
        LC_ALL=C ls -f "$jars/$name"
        cksum "$jars/$name"/rondo-*.jar | LC_ALL=C sort
      done
    else
      date -r "$jars/engine/stamp" +%s
    fi
  } | cksum
}

use_class_archive() { # directory, key
  local made
  [ -r "$1/classes.of" ] && read -r made <"$1/classes.of" && [ "$made" = "$2" ] || return 1
  for made in "$1/classes.jsa" "$1/classes.aot"; do
    if [ -r "$made" ]; then archive=$made; fi
  done
}

# The JVM ignores an AOT cache if it was made with other exports, so all get the one that reserve_standard_output needs.
results_export=--add-exports=java.base/sun.nio.ch=ALL-UNNAMED

# Adds the flags that use the archive; ClassArchive.java has the same.
archive_flags() {
  case "$archive" in
  *.aot) flags+=("-XX:AOTCache=$archive" '-Xlog:aot*=off:stderr' "$results_export") ;;
  *.jsa) flags+=("-XX:SharedArchiveFile=$archive") ;;
  esac
}

make_class_archive() { # directory
  local work version name=classes.jsa trained=$classpath
  version=$("$java" -version 2>&1 | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p') || true
  [ "${version:-17}" -ge 17 ] || fail "$java is Java $version, and Rondo needs 17 or newer. Install one, and set JAVA_HOME."
  printf 'Preparing a quick start at this place, once...\n' >&2
  rm -f "$1/classes.of" "$1/classes.jsa" "$1/classes.aot"
  work=$(mktemp -d) || return 0
  engine_flags 256
  if [ "${version:-17}" -ge 25 ]; then
    name=classes.aot
    flags+=("-XX:AOTCacheOutput=$work/$name" "$results_export")
    # Profiles of such small jobs would have the compilers work on the wrong methods.
    flags+=(-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining)
  else
    flags+=("-XX:ArchiveClassesAtExit=$work/$name" -XX:TieredStopAtLevel=1)
  fi
  same_locale
  # Java 17 archives no class of a jar whose real path would be escaped in a URL, as a space is. So the run takes copies, through a link
  # that leads to the real jars afterwards.
  if [[ $jars == *[!A-Za-z0-9/._-]* ]] && cp -pR "$jars/engine" "$work/jars" && ln -sfn "$work/jars" "$1/jars"; then
    # shellcheck disable=SC2012 # only ls has the order of the directory
    trained=$(ls -f "$jars/engine" | LINK=$1/jars awk '/\.jar$/ { print ENVIRON["LINK"] "/" $0 }' | paste -s -d : -)
  fi
  # The user's settings may name a cluster or certificates, so the run has a home of its own.
  if RONDO_SETTINGS='' RONDO_USER_HOME='' RONDO_CLASS_ARCHIVE='' "$java" "${flags[@]}" "${quiet_flags[@]}" \
    -Duser.home="$work" -Djava.util.logging.config.file="$root/bin/lib/logging.properties" -cp "$trained" \
    io.rondo.cli.TrainingRun "$work" </dev/null >/dev/null 2>&1; then
    mv -f "$work/$name" "$1/" 2>/dev/null || rm -f "$1/$name"
  fi
  if [ -L "$1/jars" ]; then ln -sfn "$jars/engine" "$1/jars"; fi
  chmod -R u+w "$work"
  rm -rf "$work"
}

# A quarter of the memory, between 256 MiB and 2 GiB, but never more than half.
# shellcheck disable=SC2120
heap_megabytes() { # root of /proc and /sys, for tests
  local total heap
  total=$(memory_megabytes "$@")
  heap=$((total / 4))
  [ "$heap" -lt 256 ] && heap=256
  [ "$heap" -gt 2048 ] && heap=2048
  [ "$heap" -gt $((total / 2)) ] && heap=$((total / 2))
  echo "$heap"
}

# The machine's memory, or less if a container or another control group limits it.
memory_megabytes() { # as above
  local total=4096 limit name kilobytes
  if [ -r "${1:-}/proc/meminfo" ]; then
    while read -r name kilobytes _; do
      if [ "$name" = MemTotal: ]; then total=$((kilobytes / 1024)) && break; fi
    done <"${1:-}/proc/meminfo"
  fi
  for limit in $(memory_limits "$@"); do
    case "$limit" in *[!0-9]*) continue ;; esac # "max"
    [ $((limit >> 20)) -lt "$total" ] && total=$((limit >> 20))
  done
  echo "$total"
}

# Limits in bytes of this process's control group and of those around it, of version 1 and 2.
memory_limits() { # as above
  local controllers group directory file limit
  [ -r "${1:-}/proc/self/cgroup" ] || return 0
  while IFS=: read -r _ controllers group; do
    case ",$controllers," in
    ,,) directory=${1:-}/sys/fs/cgroup file=memory.max ;;
    *,memory,*) directory=${1:-}/sys/fs/cgroup/memory file=memory.limit_in_bytes ;;
    *) continue ;;
    esac
    while :; do
      if read -r limit 2>/dev/null <"$directory$group/$file"; then echo "$limit"; fi
      [ -n "$group" ] || break
      group=${group%/*}
    done
  done <"${1:-}/proc/self/cgroup"
}

# Every JVM gets these, and every Java from 17 on accepts them; why these, see JvmFlags.java.
quiet_flags=(--enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow -Xlog:disable '-Xlog:all=error,cds*=off:stderr')
if [ -t 1 ]; then quiet_flags+=(-Dio.rondo.terminal-output=true); fi # see Terminal.java

engine_flags() { # heap in MiB, unless RONDO_JAVA_OPTS has -Xmx; why these, see JvmFlags.java
  if [[ " ${RONDO_JAVA_OPTS:-} " =~ ^.*[[:space:]]-Xmx([1-9][0-9]*)([kKmMgGtT]?)[[:space:]] ]]; then
    case "${BASH_REMATCH[2]}" in
    '') set -- $((BASH_REMATCH[1] >> 20)) ;;
    [kK]) set -- $((BASH_REMATCH[1] >> 10)) ;;
    [mM]) set -- "${BASH_REMATCH[1]}" ;;
    [gG]) set -- $((BASH_REMATCH[1] << 10)) ;;
    *) set -- $((BASH_REMATCH[1] << 20)) ;;
    esac
  fi
  # A large heap starts with room for the table of a broadcast join, which otherwise causes a full collection.
  flags=(-XX:+UseParallelGC -XX:+UseCondCardMark -XX:TLABSize=128k
    -XX:Tier3InvocationThreshold=2000 -XX:Tier3MinInvocationThreshold=10 -XX:Tier3CompileThreshold=8000
    -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=200
    -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=2000000 -XX:InlineSmallCode=1000
    -Dsun.reflect.inflationThreshold=1000
    "-Xms$(($1 < 256 ? $1 : $1 < 1024 ? 256 : 512))m" "-Xmx${1}m" "-Xmn$(($1 < 768 ? $1 / 4 : 192))m")
  flags+=(-XX:CompileCommand=quiet)
  local methods
  for methods in engine.executed.operator.{'*::accept',Batch::columns,'Batch::*Keys','JoinProbe::*','ChunkEmitter*::*'} \
    engine.executed.table.{GroupTable::group,'FoldTable::*',ColumnBuffer::append,Chunks::write} 'engine.data.loop.*::run' \
    formats.file.BatchedRows::{column,decode} formats.parquet.FlatColumn::read; do
    flags+=("-XX:CompileCommand=dontinline,io.rondo.$methods")
  done
  local huge_pages=
  read -r huge_pages 2>/dev/null </sys/kernel/mm/transparent_hugepage/enabled || true
  case "$huge_pages" in *'[madvise]'*) flags+=(-XX:+UseTransparentHugePages) ;; esac
}

client_flags() {
  flags=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx512m)
}

# The same results, file names and messages in each language and alphabet, also for what is started from here. Java takes them from the
# environment: under cron and in containers file names would be ASCII, and in Turkish "I".toLowerCase() is no "i".
same_locale() {
  local name
  for name in C.UTF-8 en_US.UTF-8; do
    if ! command -v locale >/dev/null || [ "$(LC_ALL=$name locale charmap 2>/dev/null)" = UTF-8 ]; then
      export LC_ALL=$name
      return
    fi
  done
}

# Child processes and native code of a job write to descriptor 1 whatever System.out is. So that becomes standard error, and the
# command prints its result to descriptor 3.
reserve_standard_output() {
  flags+=("$results_export" -Dio.rondo.results-descriptor=3)
  exec 3>&1 1>&2
}

run() { # main class, arguments
  local main=$1
  shift
  same_locale
  # The JVM does not start if options of class data sharing come with an AOT cache.
  case "$archive ${RONDO_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
  *'.aot '*-Xshare* | *'.aot '*-XX:Shared* | *'.aot '*-XX:AOT* | *'.aot '*-XX:DumpLoadedClassList*) archive='' ;;
  esac
  archive_flags
  export RONDO_ROOT=$root RONDO_CLASS_ARCHIVE=$archive
  if [ -t 2 ]; then export RONDO_TERMINAL=1; fi
  # shellcheck disable=SC2086 # RONDO_JAVA_OPTS has several words
  exec "$java" "${quiet_flags[@]}" "${flags[@]}" \
    -Djava.util.logging.config.file="$root/bin/lib/logging.properties" ${RONDO_JAVA_OPTS:-} -cp "$classpath" "$main" "$@"
}

# Makes the engine, its examples and the integrations ready. The JVM loads an integration when a job needs it.
prepare() {
  local modules=clients/cli,examples/jobs descriptor
  find_java
  for descriptor in "$root"/{dfs,integrations,examples}/*/integration.properties; do
    descriptor=${descriptor#"$root"/}
    if [ -f "$root/$descriptor" ]; then modules=$modules,${descriptor%/*}; fi
  done
  build engine "$modules"
  classpath="$jars/engine/*"
  if [ -n "$preloaded" ]; then add_to_classpath "$preloaded"; fi
  archive_classes
}

# Called before prepare, for a job that is sure to need an integration. An archive saves little on classes that are not on the class
# path, so these jars go there, and get a second archive. That is only worth making where it lasts, and where the first needs no copies.
preload() { # integration
  if [[ $jars != *[!A-Za-z0-9/._-]* ]] && [[ -z $installed || -d $jars/$1 ]] && is_writable "$root/.rondo/with-$1"; then
    preloaded=$1
  fi
}

# For a command whose main class is in an integration, or that preloads one.
add_to_classpath() { # integration
  classpath="$classpath:$jars/$1/*" # behind, so that the archive of classes still holds
}
