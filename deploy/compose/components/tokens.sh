#!/bin/sh
# Gives each server of components.yaml a restricted agent token and DNS token, unless it has valid ones.
set -eu
umask 077

deadline=$(($(date +%s) + 600))

retry() {
  until "$@"; do
    [ "$(date +%s)" -lt "$deadline" ] || exit 1
    sleep 3
  done
}

# provide FILE FLAG...
provide() {
  file=$1
  shift
  if [ -s "$file" ]; then
    response=$(tribune acl token read -self -token-file="$file" 2>&1) && return
    echo "$response" >&2
    echo "$response" | grep -q 'token does not exist' || return
  fi
  response=$(tribune acl token create "$@") || return
  echo "$response" | awk '/^SecretID/ { print $2 }' >"$file.new" && sync "$file.new" && mv "$file.new" "$file"
}

# A gateway that is another program gets no token from a server.
retry provide /secrets/gateway/dns.token -description="DNS gateways" -templated-policy=builtin/dns
for n in 1 2 3; do
  retry provide "/secrets/owner-$n/dns.token" -description="DNS of server-$n" -templated-policy=builtin/dns
done
for n in 1 2 3; do
  retry provide "/secrets/owner-$n/agent.token" -description="Agent server-$n" -node-identity="server-$n:dc1"
done
