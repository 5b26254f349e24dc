# shellcheck shell=bash
# hand-over.sh QUEUE JAVA-COMMAND...
# Has a warm client of a minicluster run a command, or else becomes the command's own JVM. The client takes the arguments, the variables
# and the directory of this process from /proc. The package io.rondo.minicluster.warm describes the conversation.

queue=$1
shift

# A pipe or a terminal can be opened again without a change of meaning. A file would get a second position, and a socket cannot be
# opened at all, so cat writes to those.
descriptors=(0) relays=() copiers=()
for output in 1 2 3; do
  if [[ $output == 3 && " $* " != *' -Dio.rondo.results-descriptor=3 '* ]]; then break; fi
  number=$output
  if [[ ! -p /dev/fd/$output && ! -c /dev/fd/$output && -e /dev/fd/$output ]]; then
    if [[ $output -gt 1 && /dev/fd/$output -ef /dev/fd/$((output - 1)) ]]; then
      number=${descriptors[output - 1]}
    else
      exec {number}> >(trap '' INT TERM HUP && exec cat >&"$output")
      relays+=("$number") copiers+=($!)
    fi
  fi
  descriptors+=("$number")
done
exec {answers}<> <(:) {orders}<> <(:) {requests}<>"$queue"

close_all() {
  for number in "$answers" "$orders" "$requests" "${relays[@]}"; do exec {number}>&-; done
}

# A minicluster that is suspended, or has just ended, does not answer.
echo "$$ $answers $orders ${descriptors[*]}" >&"$requests"
word=''
read -r -t 1 -u "$answers" word && [ "$word" = wait ] && read -r -t 20 -u "$answers" word client
if [ "$word" != ready ]; then
  close_all
  exec "$@"
fi

signal='' code='' taken=0
trap 'signal=1; echo >&"$orders"' HUP
trap 'signal=2; echo >&"$orders"' INT
trap 'signal=15; echo >&"$orders"' TERM
echo >&"$orders"
alive=1 line=''
until [ "$word" = exit ]; do
  part=''
  if IFS='' read -r -t 0.5 -u "$answers" part; then
    read -r word code consumed <<<"$line$part"
    line=''
  elif [ -n "$part" ]; then
    line+=$part # the time has run out within a line
  elif [ -z "$alive" ]; then
    break
  elif [ ! -e "/proc/$client/fd/0" ]; then
    alive='' # its minicluster may yet tell the exit code
  fi
  taken=${consumed:-$taken}
done

close_all
if [[ -n $signal && ${code:-143} == 143 ]]; then code=$((128 + signal)); fi
if [ -z "$code" ]; then
  echo 'The warm client that ran this command has ended with its minicluster, so the result is unknown.' >&2
  code=1
fi
if [ "$taken" -gt 0 ]; then dd bs=1 skip="$taken" count=0 2>/dev/null; fi
for copier in "${copiers[@]}"; do
  wait "$copier" || code=$((code == 0 ? 1 : code))
done
exit "$code"
