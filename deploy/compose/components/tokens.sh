#!/bin/sh
# Gives each server of components.yaml a restricted agent token and DNS token, unless it has valid ones.
set -eu
umask 077

deadline=$(($(date +%s) + 600))

at_a_server() { sh /tribune/config/at-a-server.sh tribune "$@"; }

retry() {
  until "$@"; do
    [ "$(date +%s)" -lt "$deadline" ] || return 1
    sleep 3
  done
}

is_stand_in() { grep -qx anonymous "$1" || grep -qFf "$1" server.hcl; }

# provide FILE FLAG...
provide() {
  file=$1
  shift
  if [ -s "$file" ] && ! is_stand_in "$file"; then
    response=$(at_a_server acl token read -self -token-file="$file" 2>&1) && return
    echo "$response" >&2
    echo "$response" | grep -q 'token does not exist' || return
  fi
  response=$(at_a_server acl token create "$@") || return
  new=$(mktemp "$file.XXXXXX")
  echo "$response" | awk '/^SecretID/ { print $2 }' >"$new" && sync "$new" && mv "$new" "$file"
}

# A cluster that is still starting causes no error messages.
retry at_a_server operator raft list-peers >/dev/null 2>&1 || at_a_server operator raft list-peers
# A gateway that is another program gets no token from a server.
retry provide /secrets/gateway/dns.token -description="DNS gateways" -templated-policy=builtin/dns
for n in 1 2 3; do
  retry provide "/secrets/owner-$n/dns.token" -description="DNS of server-$n" -templated-policy=builtin/dns
done
for n in 1 2 3; do
  retry provide "/secrets/owner-$n/agent.token" -description="Agent server-$n" -node-identity="server-$n:dc1"
done
