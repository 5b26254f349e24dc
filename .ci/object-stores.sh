# shellcheck shell=bash
# Sourced: puts SeaweedFS and MinIO on the PATH, for the tests of buckets. Debian has neither.

find_object_stores() {
  local seaweedfs=4.18 minio=2025.01.20.14.49.07
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/rondo/seaweedfs-$seaweedfs-minio-$minio
  if ! command -v weed >/dev/null || ! command -v minio >/dev/null; then
    if [ ! -e "$prefix/complete" ]; then
      if ! command -v micromamba >/dev/null; then
        echo 'Tests of buckets need weed and minio on the PATH, or micromamba to install them.' >&2
        return 1
      fi
      rm -rf "$prefix"
      micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "seaweedfs=$seaweedfs" "minio-server=$minio"
      touch "$prefix/complete"
    fi
    export PATH=$prefix/bin:$PATH
  fi
  export RONDO_NEEDS_S3=1
}

find_object_stores
