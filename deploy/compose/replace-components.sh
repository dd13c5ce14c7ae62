#!/bin/sh
# Replaces all containers of components.yaml, one server at a time, so that they get the current images and secrets.
# It is safe to run it again after an interruption. Set COMPOSE_FILE if you have added files to components.yaml.
set -eu
export COMPOSE_FILE="${COMPOSE_FILE:-$(dirname "$0")/components.yaml}"

# A checkout under a strict umask hides these scripts, which hold no secrets, from the service `cli`.
(cd "$(dirname "$0")/components" && find . ./*.sh ./*.mjs -maxdepth 0 ! -perm -o=r -exec chmod a+rX {} +)

# Each `up` first runs the job `secrets`. It has no --no-deps, after which some versions of Compose take
# the containers for outdated, and replace them all at the next `up`.

cli() { docker compose run --rm -T cli "$@" </dev/null; }

await_health() {
  deadline=$(($(date +%s) + 600))
  until cli operator autopilot state | grep -q '^Healthy: *true'; do
    if [ "$(date +%s)" -ge "$deadline" ]; then
      echo "The servers are not healthy. 'docker compose run --rm cli operator components' says why." >&2
      exit 1
    fi
    echo 'Waiting until all servers are healthy.'
    sleep 3
  done
}

# Whether all five components of a server run, and its owner accepts them.
is_whole() {
  running=$(docker compose ps --quiet "raft-core-$1" "gossip-$1" "health-runner-$1" "catalog-api-$1" "dns-gateway-$1")
  [ "$(echo "$running" | wc -w)" -eq 5 ] && ! cli operator components | grep -Eq "^server-$1 .* (detached|missing)"
}

# The components of a server restart together, because their owner accepts only one value of each token.
replace_server() {
  # These finish their requests while the others still run.
  docker compose stop "dns-gateway-$1" "catalog-api-$1"
  docker compose up --detach --wait --force-recreate \
    "raft-core-$1" "gossip-$1" "health-runner-$1" "catalog-api-$1" "dns-gateway-$1"
}

# Another program in the place of a gateway may have no health check.
await_container() {
  while true; do
    case $(docker inspect --format '{{if .State.Health}}{{.State.Health.Status}}{{else}}{{.State.Status}}{{end}}' "$1") in
      healthy | running) return ;;
      starting) sleep 1 ;;
      *) echo "The new replica $1 has not become ready. 'docker logs $1' says why." >&2 && exit 1 ;;
    esac
  done
}

# The new replicas are ready before the old ones stop, and their number stays the same.
replace_replicas() {
  old=$(docker compose ps --all --quiet "$1")
  [ -n "$old" ] || return 0
  present=$(echo "$old" | wc -l)
  # After an interruption, too many run. This file has the right number, and counts while one of the containers after it exists.
  record="$(dirname "$0")/.replacing-$1"
  wanted=$present
  if [ -f "$record" ] && sed 1d "$record" | grep -qFx "$old"; then wanted=$(sed 1q "$record"); fi
  printf '%s\n' "$wanted" "$old" >"$record" || echo 'An interruption could leave too many replicas.' >&2
  # --wait would also fail for an old replica, which is about to go.
  docker compose up --detach --no-recreate --scale "$1=$((present + wanted))" "$1"
  for container in $(docker compose ps --all --quiet "$1" | grep -vFx "$old"); do await_container "$container"; done
  for container in $old; do
    docker stop "$container" >/dev/null
    docker rm --volumes "$container" >/dev/null
  done
  rm -f "$record"
}

# An interrupted run can have left a server incomplete. Those without a vote come first, so that the quorum stays.
for n in 1 2 3; do [ -n "$(docker compose ps --quiet "raft-core-$n")" ] || replace_server $n; done
for n in 1 2 3; do is_whole $n || replace_server $n; done

await_health
replace_server 1
# Only now is there a server for the old replicas' tokens, and one for the new ones.
replace_replicas catalog-api
replace_replicas dns-gateway
await_health
replace_server 2
await_health
replace_server 3
await_health
docker compose up --detach --wait --force-recreate tokens token-keeper
