#compdef rondo
# Completion of rondo in zsh, from "rondo completion zsh". Make it again after an upgrade.

# @shared@

_rondo() {
  local -a offers
  local files result=1
  _rondo_offers "$PREFIX" "${(@Q)words[2,CURRENT-1]}"
  compset -P 1 '--*='
  offers=("${(@)offers%:}")
  if [[ $offers[1] == *= ]]; then
    _describe -t settings setting offers -S '' && result=0
  elif (($#offers)); then
    _describe -t words rondo offers && result=0
  fi
  if [[ -n $files ]]; then _files && result=0; fi
  return result
}

# As a file in $fpath, this is the body of _rondo at its first call.
if [[ $funcstack[1] == _rondo ]]; then _rondo "$@"; else compdef _rondo rondo; fi
