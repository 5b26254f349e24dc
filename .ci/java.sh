# shellcheck shell=bash
# Sourced: makes JDK 25 the default, and names Java 17 in JAVA_17_HOME for the tests with older releases of Spark and Hadoop.

java_home_of() { # version; installs that JDK where it is missing
  # Not in the home directory, which task users cannot enter.
  local home prefix=/var/tmp/rondo-jdk-$1-$UID
  for home in "${JAVA_HOME:-}" /usr/lib/jvm/* "$prefix/lib/jvm"; do
    if [ -x "$home/bin/javac" ] && grep -qs "^JAVA_VERSION=\"$1" "$home/release"; then
      printf '%s' "$home"
      return
    fi
  done
  micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "openjdk=$1" >&2 && printf '%s' "$prefix/lib/jvm"
}

JAVA_17_HOME=${JAVA_17_HOME:-$(java_home_of 17)}
JAVA_HOME=$(java_home_of 25)
export JAVA_17_HOME JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
