# shellcheck shell=bash
# Sourced: installs the programs that tests start, where they are missing, and makes tests fail that would be skipped without them.

install_packages() { # Debian's packages
  local as_root=()
  if [ "$#" = 0 ]; then return 0; fi
  if [ "$(id -u)" -ne 0 ]; then as_root=(sudo); fi
  ${as_root[@]+"${as_root[@]}"} apt-get update -q
  ${as_root[@]+"${as_root[@]}"} env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@"
}

find_packages() {
  local missing=()
  if ! command -v mvn >/dev/null; then missing+=(maven); fi
  if ! compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null && ! command -v initdb >/dev/null; then missing+=(postgresql); fi
  if [ ! -x /usr/sbin/mariadbd ] && ! command -v mariadbd >/dev/null; then missing+=(mariadb-server); fi
  if [ ! -x /usr/sbin/pgbouncer ] && ! command -v pgbouncer >/dev/null; then missing+=(pgbouncer); fi
  if ! command -v sqlite3 >/dev/null; then missing+=(sqlite3); fi
  if ! command -v chromium >/dev/null || ! command -v chromedriver >/dev/null; then missing+=(chromium chromium-driver); fi
  if ! command -v prometheus >/dev/null || ! command -v promtool >/dev/null; then missing+=(prometheus); fi
  if ! command -v shellcheck >/dev/null; then missing+=(shellcheck); fi
  if ! command -v ip >/dev/null; then missing+=(iproute2); fi
  if ! command -v zsh >/dev/null; then missing+=(zsh); fi
  if ! command -v python3 >/dev/null; then missing+=(python3); fi
  install_packages ${missing[@]+"${missing[@]}"}
  export RONDO_NEEDS_POSTGRES=1 RONDO_NEEDS_MARIADB=1 RONDO_NEEDS_PGBOUNCER=1 RONDO_NEEDS_SQLITE=1
  export RONDO_NEEDS_CHROMIUM=1 RONDO_NEEDS_PROMETHEUS=1
}

find_packages
# shellcheck source=.ci/java.sh
. .ci/java.sh
# shellcheck source=.ci/object-stores.sh
. .ci/object-stores.sh
# shellcheck source=.ci/mysql.sh
. .ci/mysql.sh
# shellcheck source=.ci/readers.sh
. .ci/readers.sh
