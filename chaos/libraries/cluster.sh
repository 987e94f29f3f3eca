# shellcheck shell=bash
# Sourced by scripts that need a throwaway cluster on loopback. Node n, from 0, uses the four ports from $PORT + 4n.
# A random password ensures that clients reach only servers started here. $work is kept if the script fails.
libraries=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
starling=${STARLING:-$libraries/../../starling}
first_port=${PORT:-7390}
node_count=3
work=$(mktemp -d)
password=test-$RANDOM$RANDOM$RANDOM
export REDISCLI_AUTH=$password
pids=()

stop_all() {
  [ ${#pids[@]} -eq 0 ] || { kill -KILL "${pids[@]}" || true; wait "${pids[@]}" || true; } 2>/dev/null
  pids=()
  rm -rf "$work"/data-*
}

clean_up() {
  local status=$?
  stop_all
  if [ $status -eq 0 ]; then rm -rf "$work"; else echo "Logs are in $work" >&2; fi
}
trap clean_up EXIT

port_of() { echo $((first_port + 4 * $1)); }

url_of() { echo "redis://:$password@127.0.0.1:$(port_of "$1")"; }

# await SECONDS COMMAND...   repeats the command until it succeeds
await() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    [ $SECONDS -lt $deadline ] || { echo "Timed out after $1 s: ${*:2}" >&2 && return 1; }
    sleep 0.3
  done
}

# answers N PATTERN COMMAND...
answers() { [[ $(redis-cli -p "$(port_of "$1")" "${@:3}" 2>&1) =~ $2 ]]; }

# start_node N OPTIONS...
start_node() {
  local port
  port=$(port_of "$1")
  "$starling" node --data "$work/data-$1" --bind 127.0.0.1 ${password:+--password "$password"} --port "$port" \
    --cluster-port $((port + 1)) --peer-port $((port + 2)) --admin-port $((port + 3)) \
    --seed "$(seq -s, -f 127.0.0.1:%g $((first_port + 2)) 4 $((first_port + 4 * node_count - 2)))" "${@:2}" >"$work/node-$1.log" 2>&1 &
  pids[$1]=$!
}

# start_cluster OPTIONS...   nodes 0 to 2
start_cluster() {
  local n
  # A checkout builds itself and its start-up cache at its first start, which can outlast the wait below.
  "$starling" node --help >/dev/null
  for n in 0 1 2; do start_node $n --bootstrap-expect 3 "$@"; done
  for n in 0 1 2; do await 120 answers $n '^0$' dbsize; done
}

install_node_modules() {
  [ -d "$libraries/node_modules" ] || npm --prefix "$libraries" ci --ignore-scripts --no-audit --no-fund >&2
}

install_jars() {
  [ -d "$libraries/java/target/dependency" ] ||
    "$libraries/../../mvnw" -q -B -f "$libraries/java/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies
}
