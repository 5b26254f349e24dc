# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with launch.sh
# Sourced by launch.sh: makes and finds the archives of classes that commands start from.

# Makes an AOT cache of the classes that small jobs load, which also has them linked. A job starts in less than half the time with it.
# It is valid for these jars, their directory and this Java only, so it is made again when one of them has changed. Without a valid one
# the JVM loads classes from the jars. Sets classpath to those jars.
archive_classes() {
  local name key directory=$root/.rondo${preloaded:+/with-$preloaded}
  classpath=''
  for name in engine $preloaded; do add_to_classpath "$name"; done
  key=$(class_archive_key)
  use_class_archive "$directory" "$key" && return 0
  if ! is_writable "$directory"; then # who may only read Rondo keeps an archive of their own, but no second one
    if [ -n "$preloaded" ]; then
      preloaded='' training=()
      archive_classes
      return
    fi
    [ -n "${XDG_CACHE_HOME:-${HOME:-}}" ] || return 0
    directory=${XDG_CACHE_HOME:-$HOME/.cache}/rondo/$(printf '%s' "$HOSTNAME $root" | cksum | tr ' ' -)
    use_class_archive "$directory" "$key" && return 0
    is_writable "$directory" || return 0
  fi
  if announces_archive; then lock "$directory"; else lock "$directory" silently; fi
  if ! use_class_archive "$directory" "$key"; then
    require_current_java
    if without_user_options make_class_archive "$directory"; then
      # Last: an interrupted run is repeated, a failed one is not.
      printf '%s\n' "$key $(archive_size "$directory")" >"$directory/classes.of" || true
      use_class_archive "$directory" "$key" || true
    fi
  fi
  unlock
}

# The JVM compares only the sizes and times of jars, and those of all installations have the same time.
class_archive_key() {
  local name
  {
    printf '%s\n' "$classpath"
    identify_java
    if [ -n "$installed" ]; then
      for name in engine $preloaded; do cksum "$jars/$name"/rondo-*.jar | LC_ALL=C sort; done
    else
      date -r "$jars/engine/stamp" +%s
    fi
  } | cksum
}

# The java on the path may be a shim that starts whichever JDK is chosen, as on macOS and with jenv or asdf. A shim must be asked.
identify_java() {
  local home
  home=$(readlink -f "$java") || true
  home=${home%/bin/java}
  if [ ! -f "$home/lib/modules" ]; then
    home=$(without_user_options "$java" -XshowSettings:properties -version 2>&1 </dev/null | sed -n 's/^ *java\.home = //p') || true
  fi
  printf '%s\n' "$home"
  if [ -r "$home/release" ]; then printf '%s\n' "$(<"$home/release")"; fi
  date -r "$home/lib/modules" +%s 2>/dev/null || true
}

archive_size() { # directory
  if [ -r "$1/classes.aot" ]; then wc -c <"$1/classes.aot"; fi
}

# An archive that was cut short or changed after it was made can crash the JVM.
use_class_archive() { # directory, key
  local made
  [ -r "$1/classes.of" ] && IFS='' read -r made <"$1/classes.of" && [ "$made" = "$2 $(archive_size "$1")" ] || return 1
  if [ "$1/classes.aot" -nt "$1/classes.of" ]; then return 1; fi
  if [ -r "$1/classes.aot" ]; then archive=$1/classes.aot; fi
}

# The JVM ignores an AOT cache if it was made with other exports, so all get the one that reserve_standard_output needs.
results_export=--add-exports=java.base/sun.nio.ch=ALL-UNNAMED

# Adds the flags that use the archive; ClassArchive.java has the same.
archive_flags() {
  if [ -n "$archive" ]; then flags+=("-XX:AOTCache=$archive" '-Xlog:aot*=off:stderr' "$results_export"); fi
}

# A second archive may be made in the middle of a script, which takes what it prints for the command's errors.
announces_archive() {
  [[ -z $preloaded || -t 2 ]]
}

linked_classpath() { # the directory that has the link
  local jars=$1 classpath=''
  add_to_classpath jars
  printf '%s' "$classpath"
}

make_class_archive() { # directory
  local work name=classes.aot trained=$classpath
  if announces_archive; then printf 'Preparing a quick start at this place, once...\n' >&2; fi
  rm -f "$1/classes.of" "$1/$name" || return 1
  work=$(make_temporary -d) || return 0
  engine_flags 256
  flags+=("-XX:AOTCacheOutput=$work/$name" "$results_export")
  # Profiles of such small jobs would have the compilers work on the wrong methods.
  flags+=(-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining)
  # Java 25 would store machine code for this processor, and run it unchecked on any other (JDK-8388703).
  flags+=(-XX:-AOTAdapterCaching -XX:-AOTStubCaching)
  same_locale
  # Java 17 archives no class of a jar whose real path would be escaped in a URL, as a space is. So the run takes copies, through a link
  # that leads to the real jars afterwards.
  if [[ $jars == *[!A-Za-z0-9/._-]* ]] && cp -pR "$jars/engine" "$work/jars" && ln -sfn "$work/jars" "$1/jars"; then
    trained=$(linked_classpath "$1")
  fi
  # The user's settings may name a cluster or certificates, so the run has a home of its own.
  if RONDO_SETTINGS='' HADOOP_CONF_DIR='' RONDO_USER_HOME='' RONDO_CLASS_ARCHIVE='' "$java" "${flags[@]}" "${common_flags[@]}" \
    -Duser.home="$work" -Djava.util.logging.config.file="$root/bin/lib/logging.properties" -cp "$trained" \
    "${training[@]:-io.rondo.cli.TrainingRun}" "$work" </dev/null >/dev/null 2>&1; then
    # The first move may be a copy, which the tasks of a running worker must not see half done. The archive's time must come from
    # the same clock as that of classes.of.
    { mv -f "$work/$name" "$1/$name.new" && touch "$1/$name.new" && mv -f "$1/$name.new" "$1/$name"; } 2>/dev/null || rm -f "$1/$name.new"
  fi
  if [ -L "$1/jars" ]; then ln -sfn "$jars/engine" "$1/jars"; fi
  chmod -R u+w "$work"
  rm -rf "$work"
}
