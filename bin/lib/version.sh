# shellcheck shell=bash
# Sourced by launch.sh: finds Rondo's version without a build and without Java.

pom_version() { # directory
  sed -n '/<version>/{s/.*<version>\(.*\)<.*/\1/p;q;}' "$1/pom.xml"
}

# Sets version, commit (empty if it is unknown) and modified.
read_version() { # root
  version='' commit='' modified=''
  if [ -f "$1/VERSION" ]; then # an installation has what this printed when it was packed
    IFS=' (),' read -r _ version _ commit modified _ <"$1/VERSION"
  else
    version=$(pom_version "$1")
    # shellcheck disable=SC2016 # git archive puts the commit here
    commit='$Format:%H$'
    # Without a .git of its own, git would answer for a repository around this directory.
    if [ -e "$1/.git" ] && commit=$(git -C "$1" rev-parse --verify -q HEAD 2>/dev/null); then
      if [ -n "$(git -C "$1" --no-optional-locks status --porcelain --untracked-files=no)" ]; then modified=modified; fi
    fi
  fi
  case "$commit" in *[!0-9a-f]*) commit='' ;; esac
}

print_version() { # root, and any text for JSON
  local version commit modified
  read_version "$1"
  if [ -z "$2" ]; then
    printf 'rondo %s (commit %s%s)\n' "$version" "${commit:-unknown}" "${modified:+, modified}"
  else
    if [ -n "$commit" ]; then commit=\"$commit\"; else commit=null; fi
    if [ -n "$modified" ]; then modified=true; else modified=false; fi
    printf '{"version":"%s","commit":%s,"modified":%s}\n' "$version" "$commit" "$modified"
  fi
}
