#!/bin/sh
# Replaces all containers of components.yaml, one server at a time, so that they get the current images and secrets.
# It is safe to run it again after an interruption. Set COMPOSE_FILE if you have added files to components.yaml.
set -eu
export COMPOSE_FILE="${COMPOSE_FILE:-$(dirname "$0")/components.yaml}"

# Each `up` first runs the job `secrets`. It has no --no-deps, after which some versions of Compose take
# the containers for outdated, and replace them all at the next `up`.

await_health() {
  until docker compose run --rm -T cli operator autopilot state </dev/null | grep -q '^Healthy: *true'; do
    echo 'Waiting until all servers are healthy.'
    sleep 3
  done
}

# The components of a server restart together, because their owner accepts only one value of each token.
replace_server() {
  # These finish their requests while the others still run.
  docker compose stop "dns-gateway-$1" "catalog-api-$1"
  docker compose up --detach --wait --force-recreate \
    "raft-core-$1" "gossip-$1" "health-runner-$1" "catalog-api-$1" "dns-gateway-$1"
}

# The new replicas are ready before the old ones stop, and their number stays the same.
replace_replicas() {
  old=$(docker compose ps --all --quiet "$1")
  [ -n "$old" ] || return 0
  docker compose up --detach --wait --no-recreate --scale "$1=$((2 * $(echo "$old" | wc -l)))" "$1"
  for container in $old; do
    docker stop "$container" >/dev/null
    docker rm --volumes "$container" >/dev/null
  done
}

# An interrupted run can have left a server stopped.
for n in 1 2 3; do
  running=$(docker compose ps --quiet "raft-core-$n" "gossip-$n" "health-runner-$n" | wc -l)
  [ "$running" -eq 3 ] || replace_server $n
done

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
