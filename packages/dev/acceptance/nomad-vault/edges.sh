# These steps test unusual conditions: deregistered services, bursts of requests and a paused agent. Consul 1.22 passes them too.
lost() { cat vault1?.log | grep -c 'leadership lost'; }

edges_removal() {
  section removal
  job web
  step 60 'removal: the job runs' 2 'passing web' || return
  local id
  for id in $(c catalog/service/web | jq -r '.[].ServiceID') "vault:10.77.0.$(active):8200"; do
    put catalog/deregister "{\"Node\": \"agent1\", \"ServiceID\": \"$id\"}" >/dev/null
  done
  step 135 'removal: what a catalog request removed returns, as Nomad still runs it' 2 'passing web'
  step 30 'removal: so does the active node of Vault' "10.77.0.$(active)" 'dns active.vault.service.consul'
  echo "      (Nomad: $(n job/web/summary | jq .Summary.web.Running) running; at the agent: $(c agent/services | jq 'map(select(.Service == "web")) | length'))"
}

edges_connections() {
  section connections
  secure || return 0
  echo 'limits { http_max_conns_per_client = 30 }' >>agent1.hcl
  consul reload >/dev/null
  step 0 'HTTPS: 60 writes of Vault at once, with a limit of 30 connections' '60 204' \
    "v 'kv/burst/[1-60]' --no-progress-meter -Z --parallel-immediate --parallel-max 60 -d '{\"v\": 1}' -o 'burst-#1' -w '%{http_code}\n' | sort | uniq -c | xargs"
  sed -i '$d' agent1.hcl
  until_ 30 'kill -HUP ${PID[agent1]}; sleep 1; c status/leader -f'
}

edges_pause() {
  section pause
  local seconds before
  for seconds in 2 3 4; do
    until_ 60 '[ -n "$(active)" ]'
    sleep 10
    before=$(lost)
    kill -STOP "${PID[agent1]}"
    sleep $seconds
    kill -CONT "${PID[agent1]}"
    sleep 4
    step 0 "the agent is paused for $seconds s: Vault keeps its lock" 0 "echo \$((\$(lost) - $before))"
  done
}
