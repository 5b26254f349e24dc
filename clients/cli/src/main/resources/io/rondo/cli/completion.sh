# shellcheck shell=bash
# _rondo_at KEY sets offers (each WORD:PURPOSE) and files (whether a file may stand there), or fails. Its keys are:
#   rondo ring safemode   what follows these words
#   rondo ring -          the options of a command
#   rondo ring --names    the values of an option that takes one
#   rondo submit *        what follows any other words of a command

# Sets offers and files for the word at the cursor.
_rondo_offers() { # that word, then the words between rondo and it
  local current=$1 tool=rondo key=rondo option='' program='' word
  shift
  for word in "$@"; do
    if [[ -n $option ]]; then
      option=''
    elif [[ $word == -?* && -z $program ]]; then
      if _rondo_at "$tool $word"; then option=$word; fi
    else
      if [[ $key == 'rondo submit' ]]; then program=1; fi # the rest is the program's
      key="$key $word"
      if [[ $tool == rondo ]]; then tool=$key; fi
    fi
  done
  if [[ -n $option ]]; then
    _rondo_at "$tool $option"
  elif [[ $current != -* || -n $program ]]; then
    _rondo_at "$key" || _rondo_at "$tool *" || { [[ $key == "$tool" ]] && _rondo_at "$tool -"; }
  elif [[ $current == --*=* ]]; then
    _rondo_at "$tool ${current%%=*}"
  else
    _rondo_at "$tool -"
  fi
  return 0
}
