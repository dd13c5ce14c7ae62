#!/bin/sh
# Starts `tribune` as the `consul` image starts `consul`: the same commands, variables and folders. Every variable can be
# written CONSUL_… or TRIBUNE_….
set -eu

VARIABLES="LOCAL_CONFIG BIND_INTERFACE CLIENT_INTERFACE DATA_DIR CONFIG_DIR UID GID DISABLE_PERM_MGMT ADMIN_SOCKET ADMIN_ADDRESS HTTP_ADDR
  HTTP_TOKEN HTTP_TOKEN_FILE HTTP_AUTH HTTP_SSL HTTP_SSL_VERIFY CACERT CAPATH CLIENT_CERT CLIENT_KEY TLS_SERVER_NAME
  NAMESPACE PARTITION BIND CLIENT ALLOW_PRIVILEGED_PORTS GRPC_ADDR GRPC_CACERT GRPC_CAPATH TENANCY V8_TUNING CLOUD_METADATA NOTIFY"

value_of() {
  printenv "TRIBUNE_$1" || printenv "CONSUL_$1" || true
}

# An empty value counts, as in the `consul` image.
is_set() {
  printenv "TRIBUNE_$1" >/dev/null || printenv "CONSUL_$1" >/dev/null
}

# Without those that Kubernetes sets for a service whose name begins with `tribune`.
refuse_unknown_variables() {
  given=$(env | grep -Ev '_SERVICE_(HOST|PORT)|_PORT_[0-9]+_|=(tcp|udp|sctp)://' | sed -n 's/^TRIBUNE_\([A-Z0-9_]*\)=.*/\1/p')
  for name in $given; do
    if ! echo "$VARIABLES" | grep -qw "$name"; then
      echo "unknown variable TRIBUNE_$name" >&2
      exit 1
    fi
  done
}

# The template finds no loopback address, but the `consul` image does.
address_of() {
  if [ "$1" = lo ]; then echo 127.0.0.1; else echo "{{ GetInterfaceIP \"$1\" }}"; fi
}

is_subcommand() {
  tribune "$1" -h 2>/dev/null | grep -q "^Usage: tribune $1"
}

data=$(value_of DATA_DIR)
if [ -z "$data" ]; then
  if mountpoint -q /tribune/data; then data=/tribune/data; else data=/consul/data; fi
fi

# A file, because flags win over files. /dev/shm can be written to when the root file system cannot.
local=
if [ -n "$(value_of LOCAL_CONFIG)" ]; then
  local=/dev/shm/CONSUL_LOCAL_CONFIG.json
  value_of LOCAL_CONFIG >"$local"
fi

# `agent …` gets the folders and interfaces; `consul agent …` names its own.
case "${1:-} ${2:-}" in
  'agent '*)
    shift
    bind=$(value_of BIND_INTERFACE)
    client=$(value_of CLIENT_INTERFACE)
    config=$(value_of CONFIG_DIR)
    # BIND and CLIENT hold whole flags, such as -bind=10.0.0.1, and replace the interfaces.
    if [ -n "$bind" ] && [ -z "$(value_of BIND)" ]; then set -- -bind="$(address_of "$bind")" "$@"; fi
    if [ -n "$client" ] && [ -z "$(value_of CLIENT)" ]; then set -- -client="$(address_of "$client")" "$@"; fi
    # shellcheck disable=SC2046 # They can hold several words.
    set -- $(value_of BIND) $(value_of CLIENT) "$@"
    set -- -config-dir="${config:-/consul/config}" -config-dir="${config:-/tribune/config}" \
      ${local:+-config-file="$local"} -data-dir="$data" "$@"
    ;;
  'consul agent' | 'tribune agent')
    shift 2
    set -- ${local:+-config-file="$local"} "$@"
    ;;
  ' ' | -*) exec tribune "$@" ;;
  *) if is_subcommand "$1"; then exec tribune "$@"; else exec "$@"; fi ;;
esac

refuse_unknown_variables
set -- tribune agent "$@"

# The user of an earlier agent: 100 in a volume of the `consul` image.
owner=$(stat -c %u "$data/node-id" 2>/dev/null || true)

# `user: root` in a compose file: the agent gets the data folder, and runs without root's rights.
if [ "$(id -u)" = 0 ] && ! is_set DISABLE_PERM_MGMT; then
  uid=$(value_of UID)
  gid=$(value_of GID)
  if [ -z "$uid" ] && [ "$owner" != 0 ]; then uid=$owner; fi
  chown "${uid:=1000}:${gid:=1000}" "$data"
  if [ "${owner:-$uid}" != "$uid" ]; then chown -R "$uid:$gid" "$data"; fi
  if is_set ALLOW_PRIVILEGED_PORTS; then set -- --inh-caps=+net_bind_service --ambient-caps=+net_bind_service "$@"; fi
  set -- setpriv --reuid="$uid" --regid="$gid" --clear-groups "$@"
elif [ "$(id -u)" != 0 ]; then
  if [ -n "$owner" ] && [ ! -r "$data/node-id" ]; then
    echo "$data belongs to user $owner: run the container as that user, or as root" >&2
    exit 1
  fi
  if is_set ALLOW_PRIVILEGED_PORTS; then echo 'ALLOW_PRIVILEGED_PORTS has an effect only in a container that starts as root' >&2; fi
fi

exec init.sh "$@"
