# shellcheck shell=bash disable=SC2034,SC2154 # shares its variables with launch.sh
# Sourced by launch.sh: lets the user's JVM options win over Rondo's flags. The rules are in jvm-flags.txt, and UserOptions.java explains them.

heap_is_chosen=''

# Sets user_options in the order in which the JVM reads them, and early_options to the number of those that precede its command line.
read_user_options() {
  user_options=()
  add_user_options "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" 2
  early_options=${#user_options[@]}
  add_user_options "${RONDO_JAVA_OPTS:-} ${_JAVA_OPTIONS:-}" 2
}

add_user_options() { # text, how deep files of options may be nested
  local text=$1 word file part=$'^([^[:space:]"\']+)|^"([^"]*)"|^\'([^\']*)\'' gap=$'^([[:space:]]|#[^\n]*)*'
  while [[ $text =~ $gap ]] && text=${text:${#BASH_REMATCH[0]}} && [[ $text =~ $part ]]; do
    word='' file=''
    while [[ $text =~ $part ]]; do
      word+=${BASH_REMATCH[1]:-}${BASH_REMATCH[2]:-}${BASH_REMATCH[3]:-} text=${text:${#BASH_REMATCH[0]}}
    done
    case "$word" in
    @*) file=${word#@} ;;
    -XX:VMOptionsFile=*) file=${word#*=} ;;
    *) user_options+=("$word") ;;
    esac
    if [[ $2 -gt 0 && -f $file && -r $file ]]; then add_user_options "$(<"$file")" $(($2 - 1)); fi
  done
}

# Sets user_option to the last one that begins so, or fails.
has_user_option() { # regular expression, number of options to skip
  local i beginning="^($1)"
  for ((i = ${#user_options[@]} - 1; i >= ${2:-0}; i--)); do
    user_option=${user_options[i]}
    if [[ $user_option =~ $beginning ]]; then return 0; fi
  done
  return 1
}

# Sets megabytes to the size at the end of an option, rounded up, or fails.
read_size() { # option
  local size='^(-Xm.|.*=)([1-9][0-9]*)([kKmMgGtT]?)$' bits=0
  [[ $1 =~ $size ]] || return 1
  case "${BASH_REMATCH[3]}" in [kK]) bits=10 ;; [mM]) bits=20 ;; [gG]) bits=30 ;; [tT]) bits=40 ;; esac
  megabytes=$((((BASH_REMATCH[2] << bits) + (1 << 20) - 1) >> 20))
}

# Sets heap_limit to the user's limit in MiB, to nothing if that is a share of the memory, or else to Rondo's with room for the user's
# other sizes. RONDO_HEAP_MB is the user's too, and ranks above the variables that are meant for all JVMs.
find_heap_limit() { # Rondo's limit in MiB
  local skipped=${heap_is_chosen:+$early_options}
  heap_limit=$1
  if has_user_option "$max_heap_option" "$skipped" && read_size "$user_option"; then
    heap_limit=$megabytes
  elif has_user_option "$max_heap_option|$heap_share_option" "$skipped"; then
    heap_limit=''
  else
    if has_user_option "$initial_heap_option" && read_size "$user_option" && ((megabytes > heap_limit)); then heap_limit=$megabytes; fi
    if has_user_option "$young_option" && read_size "$user_option" && ((megabytes >= heap_limit)); then heap_limit=$((2 * megabytes)); fi
  fi
}

# Sets overruled to the beginnings of the flags that must be left out, with spaces between them.
find_overruled() {
  local rule
  overruled=''
  for rule in "${!yielding_flags[@]}"; do
    if has_user_option "${overruling_options[rule]}"; then overruled+=" ${yielding_flags[rule]}"; fi
  done
}

is_overruled() { # flag
  local beginning
  for beginning in $overruled; do
    if [[ $1 == "$beginning"* ]]; then return 0; fi
  done
  return 1
}

read_option_name() { # option; sets option_name
  case "$1" in
  -Xlog* | -verbose* | -XX:+PrintGC*) option_name=-Xlog ;;
  -XX:[+-]*) option_name=-XX:${1:5} ;;
  *) option_name=${1%%=*} ;;
  esac
}

# A log that names no output goes to standard error, since standard output may carry a file or JSON.
repeat_user_option() { # option
  local without_output='^(-Xlog:[^:]*):?$|^(-Xlog:[^:]*):(:.*)$'
  case "$1" in
  --* | -Xlog:disable | -Xlog:async*) ;; # these need no repetition, and the value of a module option may be the next word
  -verbose:gc) flags+=(-Xlog:gc:stderr) ;;
  -verbose | -verbose:class) flags+=(-Xlog:class+load:stderr) ;;
  *)
    if [[ $1 =~ $without_output ]]; then set -- "${BASH_REMATCH[1]:-}${BASH_REMATCH[2]:-}:stderr${BASH_REMATCH[3]:-}"; fi
    flags+=("$1")
    ;;
  esac
}

# Changes flags, which RONDO_JAVA_OPTS is to follow on the command line.
yield_to_user_options() {
  local i flag names=' ' own=("${flags[@]}") collector="^$collector_option"
  read_user_options
  [ ${#user_options[@]} -gt 0 ] || return 0
  find_overruled
  flags=()
  for flag in "${own[@]}"; do
    if [[ $flag == -Xmx* ]] && read_size "$flag"; then
      find_heap_limit "$megabytes"
      flags+=(${heap_limit:+"-Xmx${heap_limit}m"})
    elif ! is_overruled "$flag"; then
      read_option_name "$flag"
      flags+=("$flag") names+="$option_name "
    fi
  done
  for ((i = 0; i < early_options; i++)); do
    flag=${user_options[i]}
    read_option_name "$flag"
    if [[ $names == *" $option_name "* ]]; then repeat_user_option "$flag"; fi
    if [[ $flag =~ $collector ]] && has_user_option "$collector_option" && [ "$user_option" != "$flag" ]; then flags+=("${flag/+/-}"); fi
  done
}

# For Rondo's own short runs, which must not start the user's agents, wait for a debugger or write to the user's logs.
without_user_options() { # command
  (
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS RONDO_JAVA_OPTS RONDO_CHILD_JAVA_OPTS
    "$@"
  )
}
