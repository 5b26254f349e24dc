# shellcheck shell=bash
# Completion of rondo in bash, from "rondo completion bash". Make it again after an upgrade.

# @shared@

_rondo() {
  local line=${COMP_LINE:0:COMP_POINT} words offers=() files='' current='' offer file
  # COMP_WORDS is split at colons and equals signs too, as in host:7000.
  # shellcheck disable=SC2162 # a backslash keeps a space in its word
  IFS=$' \t' read -a words <<<"$line"
  if [[ $line != *[[:blank:]] || $line == *\\[[:blank:]] ]]; then
    current=${words[${#words[@]} - 1]}
    unset "words[${#words[@]} - 1]"
  fi
  _rondo_offers "$current" "${words[@]:1}"
  if [[ $current == --*=* ]]; then current=${current#*=}; fi

  COMPREPLY=()
  for offer in "${offers[@]}"; do
    if [[ ${offer%%:*} == "$current"* && $current != *= ]]; then COMPREPLY+=("${offer%%:*}"); fi
  done
  # Without replies, bash completes files itself. Bash 3 has no compopt, and does so wherever nothing else fits.
  if [[ -z $files ]]; then
    compopt +o default 2>/dev/null
    if [[ ${COMPREPLY[0]:-} == *= ]]; then compopt -o nospace 2>/dev/null; fi
  elif [[ ${#COMPREPLY[@]} -gt 0 ]]; then
    while IFS= read -r file; do
      if [[ $file != "${COMPREPLY[0]}" ]]; then
        COMPREPLY+=("$file")
        compopt -o filenames 2>/dev/null
      fi
    done < <(compgen -f -- "$current")
  fi
  return 0
}

complete -o default -F _rondo rondo
