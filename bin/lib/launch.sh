# shellcheck shell=bash
# Sourced by the commands in bin/: finds Java, chooses its flags, and starts a main class.
# Everything that is made lies in .rondo/ of the checkout; remove the directory to start afresh.
# An installation, which is the unpacked archive, has its jars in lib/ and builds nothing.

set -euo pipefail
root=$(cd "${BASH_SOURCE[0]%/*}/../.." && pwd -P)
installed='' jars=$root/.rondo archive='' preloaded='' machine_processors='' may_run_warm='' training=()
if [ -d "$root/lib/engine" ]; then installed=1 jars=$root/lib; fi

json=
for word in "$@"; do
  if [ "$word" = --json ]; then json=1; fi
done

# shellcheck source=bin/lib/version.sh
. "$root/bin/lib/version.sh"
# shellcheck source=bin/lib/build.sh
. "$root/bin/lib/build.sh"
# shellcheck source=bin/lib/class-archive.sh
. "$root/bin/lib/class-archive.sh"
# shellcheck source=bin/lib/user-options.sh
. "$root/bin/lib/user-options.sh"

case "$*" in --version | '--version --json' | '--json --version')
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
  local kind=JDK package=openjdk-25-jdk-headless
  if [ -n "$installed" ]; then kind=JRE package=openjdk-25-jre-headless; fi
  case "$root" in *:*) fail "Java cannot load classes from $root, since the path has a colon. Move the directory." ;; esac
  if [ -n "${JAVA_HOME:-}" ]; then
    [ -x "$JAVA_HOME/bin/java" ] || fail "JAVA_HOME is $JAVA_HOME, but there is no bin/java in it. Point it to a $kind 25 or newer, or unset it."
    java=$JAVA_HOME/bin/java
  else
    java=$(command -v java) || fail "No java found. Install a $kind 25 or newer (on Debian 13: apt install $package)."
  fi
}

java_version() { # prints nothing if Java does not tell it
  without_user_options "$java" -version 2>&1 </dev/null | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' || true
}

# It starts Java to ask, so it is called only before work that takes seconds.
require_current_java() {
  local version
  version=$(java_version)
  [ "${version:-25}" -ge 25 ] || fail "$java is Java $version, and Rondo needs 25 or newer. Install one, and set JAVA_HOME."
}

is_writable() { # directory, which is made if it is missing
  mkdir -p "$1" 2>/dev/null && [ -w "$1" ]
}

# mktemp follows TMPDIR, also where that leads nowhere.
make_temporary() { # options of mktemp
  mktemp "$@" 2>/dev/null || TMPDIR=/tmp mktemp "$@"
}

# Java ignores TMPDIR. It counts only where Java's own directory is of no use, so that spills and run records stay where they were.
follow_tmpdir() { # Java's own directory
  if [[ ! (-d $1 && -w $1) && -n ${TMPDIR:-} ]] && is_writable "$TMPDIR"; then
    [[ $TMPDIR == /* ]] || TMPDIR=$PWD/$TMPDIR # tasks have other working directories
    common_flags+=("-Djava.io.tmpdir=$TMPDIR")
  fi
}

# One build, or one run for a class archive, at a time. The lock is the kernel's, on an open directory: it ends with the processes that
# hold it, Maven included, however they end.
lock() { # directory, any word to wait in silence
  exec 9<"$1"
  flocked -n && return 0
  [ -n "${2:-}" ] || printf 'Another command is building; waiting for it.\n' >&2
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

# A quarter of the memory, but from 256 MiB to 1 GiB for each processor, and never more than half. One processor may have as much as two.
# Beyond 31 GiB, each reference would take twice the space.
# shellcheck disable=SC2120
heap_megabytes() { # root of /proc and /sys, for tests
  local total heap most
  total=$(memory_megabytes "$@")
  count_processors "$@"
  heap=$((total / 4 > 256 * processors ? total / 4 : 256 * processors))
  most=$((1024 * (processors < 2 ? 2 : processors > 31 ? 31 : processors)))
  heap=$((heap < most ? heap : most))
  echo $((heap < total / 2 ? heap : total / 2))
}

# Sets processors to those that the JVM will count: as the user's options say, or the machine's within a container's quota.
count_processors() { # as above
  local quota='' period='' groups=${1:-}/sys/fs/cgroup
  read_user_options
  if has_user_option '-XX:ActiveProcessorCount=[1-9][0-9]*$'; then
    processors=${user_option#*=}
    return
  fi
  [ -n "$machine_processors" ] || machine_processors=$(OMP_NUM_THREADS='' nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 2)
  processors=$machine_processors
  { read -r quota period <"$groups/cpu.max" || { read -r quota <"$groups/cpu/cpu.cfs_quota_us" && read -r period <"$groups/cpu/cpu.cfs_period_us"; }; } 2>/dev/null || true
  if [[ "$quota $period" =~ ^[1-9][0-9]*\ [1-9][0-9]*$ ]] && ((quota < processors * period)); then processors=$(((quota + period - 1) / period)); fi
}

# The machine's memory, or less if a container or another control group limits it.
memory_megabytes() { # as above
  local total=4096 limit name kilobytes bytes
  if [ -r "${1:-}/proc/meminfo" ]; then
    while read -r name kilobytes _; do
      if [ "$name" = MemTotal: ]; then total=$((kilobytes / 1024)) && break; fi
    done <"${1:-}/proc/meminfo"
  elif bytes=$(PATH=$PATH:/usr/sbin && sysctl -n hw.memsize 2>/dev/null); then # on macOS, where cron's PATH lacks that directory
    total=$((bytes >> 20))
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

# Fills the arrays of flags and of rules from the table, and gives each kind of option a variable such as collector_option.
read_flag_table() {
  local type names value
  table_groups=() table_flags=() yielding_flags=() overruling_options=()
  while read -r type names value; do
    case "$type" in
    flag) table_groups+=(",$names,") table_flags+=("$value") ;;
    kind) printf -v "${names}_option" %s "$value" ;;
    yield)
      if [[ $value != -* ]]; then value=${value}_option && value=${!value}; fi
      yielding_flags+=("${names//,/ }") overruling_options+=("$value")
      ;;
    esac
  done <"$root/bin/lib/jvm-flags.txt"
}

add_flags() { # a group of the table
  local i
  for i in "${!table_flags[@]}"; do
    case "${table_groups[i]}" in *",$1,"*) flags+=("${table_flags[i]}") ;; esac
  done
}

read_flag_table
flags=()
add_flags all
if [[ $OSTYPE == darwin* ]]; then add_flags macos; fi
common_flags=("${flags[@]}")
if [ -t 1 ]; then common_flags+=(-Dio.rondo.terminal-output=true); fi # see Terminal.java
follow_tmpdir /tmp

engine_flags() { # heap in MiB, by default that of a local job; the user's options may limit it
  heap_is_chosen=${RONDO_HEAP_MB:-}
  count_processors ''
  set -- "${1:-${RONDO_HEAP_MB:-$(heap_megabytes)}}"
  find_heap_limit "$1"
  set -- "${heap_limit:-$1}"
  # The young generation is bounded, since growing into untouched memory takes seconds.
  local young=$((96 * (processors < 2 ? 2 : processors)))
  # A large heap starts with room for tables and sorts, which otherwise cause full collections.
  flags=("-Xms$(($1 < 256 ? $1 : $1 < 1024 ? 256 : $1 / 2))m" "-Xmx${1}m" "-Xmn$(($1 / 4 < young ? $1 / 4 : young))m")
  add_flags engine
  local huge_pages=
  read -r huge_pages 2>/dev/null </sys/kernel/mm/transparent_hugepage/enabled || true
  case "$huge_pages" in *'[madvise]'*) add_flags huge-pages ;; esac
}

client_flags() {
  flags=()
  add_flags client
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

# If standard error is a terminal, tells the command of its width.
find_terminal() {
  local size
  if [ -t 2 ]; then
    size=$({ stty size <&3; } 3<&2 2>/dev/null) || size=
    export RONDO_TERMINAL=${size#* }
  fi
}

run() { # main class, arguments
  local main=$1
  shift
  same_locale
  archive_flags
  flags=("${common_flags[@]}" "${flags[@]}" -Djava.util.logging.config.file="$root/bin/lib/logging.properties")
  yield_to_user_options
  export RONDO_ROOT=$root RONDO_CLASS_ARCHIVE=$archive
  find_terminal
  # shellcheck disable=SC2086 # RONDO_JAVA_OPTS has several words
  set -- "$java" "${flags[@]}" ${RONDO_JAVA_OPTS:-} -cp "$classpath" "$main" "$@"
  # The user's options, such as an agent or a log, are meant for the life of one JVM.
  if [[ -n $may_run_warm && ${#user_options[@]} == 0 ]] && find_warm_queue; then
    exec "$BASH" "$root/bin/lib/hand-over.sh" "$warm_queue" "$@"
  fi
  exec "$@"
}

# For a command whose main class a warm client can call: see docs/reference/jvm.md.
allow_warm_client() {
  may_run_warm=1
}

# Sets warm_queue to the named pipe of a minicluster that runs. It has the name of the process that holds it open.
find_warm_queue() {
  local descriptor
  for warm_queue in "${RONDO_USER_HOME:-${HOME:-}/.rondo}/warm-clients/$HOSTNAME"/*; do
    [[ -p $warm_queue && -O $warm_queue ]] || continue
    for descriptor in "/proc/${warm_queue##*/}/fd"/*; do
      if [ "$descriptor" -ef "$warm_queue" ]; then return 0; fi
    done
  done
  return 1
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
  archive_classes
}

# Called before prepare, for a command that is sure to need an integration. An archive saves little on classes that are not on the class
# path, so these jars go there, and get a second archive. That is only worth making where it lasts, and where the first needs no copies.
preload() { # integration, the main class and arguments of another training run
  local directory=$root/.rondo/with-$1
  if [[ $jars != *[!A-Za-z0-9/._-]* ]] && [[ -z $installed || -d $jars/$1 ]] && { [ -r "$directory/classes.of" ] || is_writable "$directory"; }; then
    preloaded=$1 training=("${@:2}")
  fi
}

# Appends, so that the archive of classes still holds. An archive holds for one order of the jars, and Java's * would take that of the
# directory, which differs between file systems (JDK-8325207).
add_to_classpath() { # the engine or an integration
  local jar LC_ALL=C
  for jar in "$jars/$1"/*.jar; do classpath+=${classpath:+:}$jar; done
}
