#!/bin/bash
# Nomad and Vault on three servers and one client agent of Tribune or Consul. One line for each step.
#
# `npm run test:nomad-vault` sets BIN, NOMAD, VAULT and ENVOY, and starts this script. It runs in its own network,
# mount and process namespaces, which have no route out and end with the script.
#   SECURE=0     without ACLs and TLS (default: both, and workload identities)
#   CLIENT=path  another program for the client agent, such as Consul beside servers of Tribune
#   SERVERS=11   one server, which is killed and started again
#   PARTS=nomad  or vault: only this half; edges: deregistrations, bursts and pauses
#   CONFIG=text  more configuration for all agents
#   PATIENCE=3   waits three times as long, on a busy machine
#   WORK=path    keeps the logs there
#   HOLD=1       stays at the end, for nsenter; HOLD=name stays before the section with this name
set -u
HERE=$(cd "$(dirname "$0")" && pwd)
if [ -z "${INSIDE:-}" ]; then
  for name in BIN NOMAD VAULT ENVOY; do export $name="$(realpath -se "${!name:?}")"; done
  [ -n "${WORK:-}" ] || { WORK=$(mktemp -d); trap 'rm -rf "$WORK"' EXIT; }
  mkdir -p "$WORK"
  [ -z "$(ls -A "$WORK")" ] || { echo "$WORK is not empty" >&2; exit 2; }
  INSIDE=1 WORK=$(realpath "$WORK") unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0"
  exit
fi
SECURE=${SECURE:-1} SERVERS=${SERVERS:-11 12 13} PATIENCE=${PATIENCE:-1} PARTS=${PARTS:-nomad vault} CNI=${CNI:-/usr/lib/cni} HOLD=${HOLD:-}
unset HTTP_PROXY HTTPS_PROXY http_proxy https_proxy "${!CONSUL_@}" "${!NOMAD_@}" "${!VAULT_@}"
export CHECKPOINT_DISABLE=1 AWS_EC2_METADATA_DISABLED=true NOMAD_SKIP_DOCKER_IMAGE_WARN=1 NOMAD_CLI_SHOW_HINTS=0

# ---------------------------------------------------------------- the machine
set -e
mount --make-rprivate /
umount -R /sys/fs/cgroup # Nomad then makes no control groups, which would outlive the script
mount -t sysfs sysfs /sys
mount -t tmpfs tmpfs /run
mkdir /run/w /run/lib
mount --bind "$WORK" /run/w # a short path, for the sockets of Nomad
mount --bind /run/lib /var/lib
ip link set lo up
ip link add lan0 type veth peer name lan1
for host in 1 11 12 13; do ip address add 10.77.0.$host/24 dev lan0; done
ip link set lan0 up
ip link set lan1 up
cd /run/w
echo 'nameserver 10.77.0.1' >resolv.conf # raw_exec gives tasks no file of their own
mount --bind resolv.conf /etc/resolv.conf
mkdir bin cni
ln -s "$BIN" bin/server
ln -s "${CLIENT:-$BIN}" bin/consul
ln -s "$NOMAD" bin/nomad
ln -s "$VAULT" bin/vault
export PATH=/run/w/bin:$PATH HOME=/run/w
cp "$HERE/app.js" .
install "$HERE/consul-cni.sh" cni/consul-cni
for plugin in bridge firewall host-local loopback portmap; do # Debian's do not tell a version, and Nomad wants one
  printf '#!/bin/sh\n[ -n "$CNI_COMMAND" ] && exec %s\necho 1.1.1\n' "$CNI/$plugin" >cni/$plugin
done
printf '#!/bin/sh\ncd "$NOMAD_ALLOC_DIR/.."\nexec %s -c "$NOMAD_SECRETS_DIR/envoy_bootstrap.json" --concurrency 1 --disable-hot-restart --drain-time-s 1 --drain-strategy immediate\n' "$ENVOY" >envoy.sh
chmod +x cni/* envoy.sh
set +e

# ---------------------------------------------------------------- steps
# step SECONDS NAME EXPECTED COMMAND: repeats the command until it prints what is expected.
step() {
  local end=$((SECONDS + $1 * PATIENCE)) got
  while got=$(eval "$4" 2>&1); [ "$got" != "$3" ]; do
    if ((SECONDS >= end)); then
      echo "FAIL $2: expected '$3', got '$(tr '\n' ' ' <<<"${got:0:400}")'" | tee -a wrong
      return 1
    fi
    sleep $PATIENCE
  done
  echo "PASS $2"
}
until_() { local end=$((SECONDS + $1 * PATIENCE)); until eval "$2" &>/dev/null; do ((SECONDS < end)) || return 1; sleep $PATIENCE; done; }
hold() { { export -p; declare -f; declare -p PID; } >env.sh; echo "holding; remove env.sh to go on"; while [ -e env.sh ]; do sleep 1; done; }
section() { echo "-- $1 (${SECONDS} s)"; [ "$HOLD" != "$1" ] || hold; }
declare -A PID
start() { local name=$1; shift; env -u CONSUL_HTTP_TOKEN -u CONSUL_HTTP_ADDR -u CONSUL_CACERT -u VAULT_TOKEN setsid "$@" >>"$name.log" 2>&1 & PID[$name]=$!; disown; }
agent() { start agent$1 $( (($1 == 1)) && echo consul || echo server) agent -config-file agent$1.hcl; }
stop() { kill -"${2:-TERM}" "${PID[$1]}"; until_ 30 "! kill -0 ${PID[$1]}"; }
c() { local path=$1; shift; curl -sS -m 20 --cacert consul-agent-ca.pem -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" "$CONSUL_HTTP_ADDR/v1/$path" "$@"; }
put() { c "$1" -X PUT -d "${2:-}"; }
n() { local path=$1; shift; curl -sS -m 20 "$NOMAD_ADDR/v1/$path" "$@"; }
ask() { curl -sS -m 5 "$@"; }
dns() { dig @10.77.0.1 -p 8600 +short +time=2 +tries=1 "$@" | sort | xargs; }
passing() { c "health/service/$1?passing${2:+&tag=$2}" | jq length; }
secure() { [ "$SECURE" = 1 ]; }
token() { # NAME RULES
  secure || return 0
  put acl/policy "$(jq -n --arg n "$1" --arg r "$2" '{Name: $n, Rules: $r}')" >/dev/null
  put acl/token "{\"Policies\": [{\"Name\": \"$1\"}]}" | jq -r .SecretID
}

# ---------------------------------------------------------------- the agents
section agents
consul tls ca create >/dev/null
consul tls cert create -server -additional-ipaddress=10.77.0.1{1,2,3} >/dev/null
consul tls cert create -client -additional-ipaddress=10.77.0.1 >/dev/null
export SCHEME=http HTTP=8500 GRPC=8502 CONSUL_HTTP_TOKEN= SECURE
secure && SCHEME=https HTTP=8501 GRPC=8503 CONSUL_HTTP_TOKEN=0e5a1a7e-0000-4000-8000-000000000001
export CONSUL_HTTP_ADDR=$SCHEME://10.77.0.1:$HTTP
secure && export CONSUL_CACERT=/run/w/consul-agent-ca.pem
GOSSIP_KEY=$(consul keygen)
for host in $SERVERS 1; do
  role=server; ((host == 1)) && role=client
  {
    echo "node_name = \"agent$host\"
      data_dir = \"/run/w/agent$host\"
      bind_addr = \"10.77.0.$host\"
      client_addr = \"10.77.0.$host\"
      retry_join = [$(printf '"10.77.0.%s",' $SERVERS)]
      retry_interval = \"1s\"
      disable_update_check = true
      performance { raft_multiplier = 5 }
      connect { enabled = true }"
    [ $role = server ] && echo "server = true
      bootstrap_expect = $(wc -w <<<$SERVERS)"
    if secure; then echo "encrypt = \"$GOSSIP_KEY\"
      ports { http = -1, https = 8501, grpc_tls = 8503 }
      tls {
        defaults { ca_file = \"/run/w/consul-agent-ca.pem\", cert_file = \"/run/w/dc1-$role-consul-0.pem\", key_file = \"/run/w/dc1-$role-consul-0-key.pem\", verify_outgoing = true }
        internal_rpc { verify_incoming = true, verify_server_hostname = true }
      }
      acl { enabled = true, default_policy = \"deny\", enable_token_persistence = true }"
    else echo 'ports { grpc = 8502 }'; fi
    echo "${CONFIG:-}"
  } >agent$host.hcl
  agent $host
done
until_ 60 'c status/leader | grep -q 8300'
if secure; then
  until_ 30 "put acl/bootstrap '{\"BootstrapSecret\": \"$CONSUL_HTTP_TOKEN\"}' | grep -q SecretID"
  reader=$(token dns 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }')
  for host in $SERVERS 1; do
    own=$(put acl/token "{\"NodeIdentities\": [{\"NodeName\": \"agent$host\", \"Datacenter\": \"dc1\"}]}" | jq -r .SecretID)
    for pair in agent:$own dns:$reader; do
      until_ 10 "CONSUL_HTTP_ADDR=$SCHEME://10.77.0.$host:$HTTP c agent/token/${pair%:*} -f -X PUT -d '{\"Token\": \"${pair#*:}\"}'"
    done
  done
fi
AGENTS=$(wc -w <<<"$SERVERS 1")
step 40 'all agents are in the catalog' $AGENTS 'c catalog/nodes | jq length' || exit 1

if [[ $PARTS == edges* ]]; then
  for file in nomad vault edges; do . "$HERE/$file.sh"; done
  vault_start && v sys/mounts/kv -d '{"type": "kv"}' && { edges_connections; edges_pause; nomad_start && edges_removal; }
  [ "$HOLD" != 1 ] || hold
  [ ! -e wrong ]
  exit
fi
[[ $PARTS == *nomad* ]] && . "$HERE/nomad.sh"
[[ $PARTS == *vault* ]] && . "$HERE/vault.sh"
declare -F nomad_start >/dev/null && nomad_start && nomad_jobs && nomad_mesh && nomad_idle_begin
declare -F vault_start >/dev/null && vault_start && vault_storage && vault_secrets && vault_failover
declare -F nomad_start >/dev/null && nomad_idle_end

section outages
leader=$(c status/leader | jq -r . | sed -E 's/.*\.([0-9]+):.*/\1/')
declare -F nomad_start >/dev/null && nomad_before_outage
declare -F vault_start >/dev/null && vault_before_outage
stop agent$leader KILL
((AGENTS == 2)) && agent $leader
step 40 'the leader is killed: another one takes writes' true 'put kv/after 1'
declare -F nomad_start >/dev/null && nomad_after_outage 'new leader'
declare -F vault_start >/dev/null && vault_after_outage 'new leader'
((AGENTS == 2)) || agent $leader
stop agent1
agent 1
step 40 'the client agent is restarted: it takes writes' true 'put kv/after 2'
declare -F nomad_start >/dev/null && nomad_after_outage 'restarted agent'
declare -F vault_start >/dev/null && vault_after_outage 'restarted agent'
declare -F nomad_start >/dev/null && nomad_stop

section end
[ "$HOLD" != 1 ] || hold
[ ! -e wrong ]
