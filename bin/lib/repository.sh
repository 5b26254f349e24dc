#!/usr/bin/env bash
# Finishes the Maven repository that the profile release has filled, for the archive or for a clone.
#
# Maven keeps the jars of a release for ever, and a clone's jars change with each commit. So a clone serves them only as a
# snapshot. Both also serve them as the snapshot that the last release's guide asks for. These are copies, because
# Gradle does not follow a relocation to another version.
set -euo pipefail
export LC_ALL=C
kind=$1       # archive or clone
repository=$2 # its directory
version=$3    # that of Rondo's poms
time=$4       # as in 2025-01-01T00:00:00Z

released_snapshot=0.7.0-SNAPSHOT

sha1() { # file
  if command -v sha1sum >/dev/null; then sha1sum; else shasum; fi <"$1" | cut -d ' ' -f 1
}

with_version() { # pom, the version of Rondo's artifacts in it
  awk -v new="<version>$2<" '/<groupId>/ { own = />io\.rondo</ } own { sub(/<version>[0-9][^<]*</, new) } { print }' "$1"
}

# Maven fetches a snapshot again only if its name changes. The time is the same in all archives, so the build number is a checksum.
copy_as() { # an artifact's directory, snapshot
  local artifact=${1##*/} directory=$1/$2 from=$1/$version digits=${time//[!0-9]/} stamp number name pom file
  pom=$(echo "$from"/*.pom)
  stamp=${digits:0:8}.${digits:8}
  number=$(cat "$from"/*.sha1 | cksum)
  number=$((${number%% *} % 1000000000 + 1))
  name=$directory/$artifact-${2%-SNAPSHOT}-$stamp-$number
  mkdir "$directory"
  with_version "$pom" "$2" >"$name.pom"
  for file in "$from"/*.jar "$from"/*.jar.sha1; do
    if [ -f "$file" ]; then cp "$file" "$name${file#"${pom%.pom}"}"; fi
  done
  cat >"$directory/maven-metadata.xml" <<END
<?xml version="1.0" encoding="UTF-8"?>
<metadata>
  <groupId>io.rondo</groupId>
  <artifactId>$artifact</artifactId>
  <version>$2</version>
  <versioning>
    <snapshot>
      <timestamp>$stamp</timestamp>
      <buildNumber>$number</buildNumber>
    </snapshot>
    <lastUpdated>$digits</lastUpdated>
  </versioning>
</metadata>
END
  for file in "$name.pom" "$directory/maven-metadata.xml"; do sha1 "$file" >"$file.sha1"; done
}

cd "$repository/io/rondo"
for artifact in *; do
  rm -f "$artifact"/maven-metadata.xml* # a list of versions, with the time of the build
  copy_as "$artifact" "$released_snapshot"
  if [[ $kind == clone && $version != *-SNAPSHOT ]]; then
    copy_as "$artifact" "$version-SNAPSHOT"
    rm -r "${artifact:?}/$version"
  fi
done
