# The steps with Nomad: two servers and a client, which know nothing of each other but what the catalog tells.
export NOMAD_ADDR=http://10.77.0.11:4646
export NOMAD_VAR_grace=$((8 * PATIENCE * PATIENCE))s
job() { local name=$1; shift; nomad job run -detach "$@" "$HERE/jobs/$name.nomad.hcl" >>jobs.log 2>&1; }
deployment() { n "job/$1/deployments" | jq -r "map(select(.JobVersion == $2))[0].Status"; }
releases() { c "health/service/web?passing&tag=$1" | jq -r 'map(.Service.Meta.release) | sort | join(" ")'; }
writes() { grep -a 'consul.sync: sync complete' nomad1.log | grep -oE 'registered_[a-z]+=[0-9]+' | awk -F= '{ sum += $2 } END { print sum + 0 }'; }
# Consul adds virtual addresses to these two once a minute, and Nomad takes them away again.
excused() { grep -acE 'must register service: .*-group-(native|terminating)-' nomad1.log; }
restarts() { n 'allocations' | jq '[.[] | .TaskStates[]?.Restarts] | add'; }
logins() { c 'acl/tokens?authmethod=nomad-workloads' | jq length; }
intention() { put config "{\"Kind\": \"service-intentions\", \"Name\": \"$1\", \"Sources\": $(jq -nc --arg s "$2" '$s | split(" ") | map({Name: ., Action: "allow"}) + [{Name: "*", Action: "deny"}]')}" >/dev/null; }
front() { ask "http://10.77.0.1:9002/call?http://127.0.0.1:$1/"; }
ingress() { ask -H 'Host: api.example' -w ' %header{x-through}' http://10.77.0.1:9080/; }

nomad_start() {
  section nomad
  local secret host agent
  secret=$(token nomad 'agent_prefix "" { policy = "read" } node_prefix "" { policy = "write" } service_prefix "" { policy = "write" } acl = "write" mesh = "write"')
  for host in 11 12 1; do
    agent=$host; ((AGENTS == 2 && host == 12)) && agent=11
    {
      echo "name = \"nomad$host\"
        data_dir = \"/run/w/n$host\"
        bind_addr = \"10.77.0.$host\"
        log_level = \"$( ((host == 1)) && echo trace || echo info)\"
        disable_update_check = true
        consul {
          address = \"10.77.0.$agent:$HTTP\"
          grpc_address = \"10.77.0.$agent:$GRPC\""
      secure && echo "token = \"$secret\"
          ssl = true
          ca_file = \"$CONSUL_CACERT\"
          grpc_ca_file = \"$CONSUL_CACERT\"
          service_identity { aud = [\"consul.io\"], ttl = \"1h\" }
          task_identity { aud = [\"consul.io\"], ttl = \"1h\" }"
      echo '}'
      if ((host > 1)); then echo 'server { enabled = true, bootstrap_expect = 2, num_schedulers = 1, heartbeat_grace = "60s" }'
      else echo 'client {
          enabled = true
          network_interface = "lan0"
          cni_path = "/run/w/cni"
          cpu_total_compute = 20000
          memory_total_mb = 20000
          gc_disk_usage_threshold = 99
          options = { "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean", "driver.allowlist" = "raw_exec" }
        }
        plugin "raw_exec" { config { enabled = true } }'; fi
    } >nomad$host.hcl
    start nomad$host nomad agent -config nomad$host.hcl
    # A server that finds no other one looks again only after about a minute.
    ((host == 11)) && until_ 30 "c 'catalog/service/nomad?tag=serf' | grep -q 4648"
    ((host == 12)) && until_ 30 'n status/leader -f'
  done
  step 90 'Nomad: servers find each other' 2 'n status/peers | jq length' || return
  step 60 'Nomad: the client finds the servers' ready 'n nodes | jq -r ".[0].Status"' || return
  step 30 'Nomad: its own services pass' '6 1' 'echo $(passing nomad) $(passing nomad-client)'
  n "node/$(n nodes | jq -r '.[0].ID')" | jq '.Attributes | with_entries(select(.key | test("consul[.]")))' >fingerprint.json
  step 0 'Nomad: fingerprint' "oss true $GRPC 8600 10.77.0.1 dc1 false false agent1 true" \
    "jq -r '[.[\"consul.\" + (\"sku\", \"connect\", \"grpc\", \"dns.port\")], .[\"unique.consul.dns.addr\"], .[\"consul.\" + (\"datacenter\", \"server\", \"ft.namespaces\")], .[\"unique.consul.name\"], (.[\"consul.version\"] | test(\"^[12][.][0-9]+[.][0-9]+$\"))] | join(\" \")' fingerprint.json"
  step 0 'Nomad: no warning about the fingerprint' 0 'grep -c "WARN.*fingerprint_mgr.consul" nomad1.log'
  step 0 'Nomad: the agent names versions of Envoy for the image of sidecars' true 'c agent/self | jq ".xDS.SupportedProxies.envoy[0] | test(\"^1[.][0-9]+[.][0-9]+$\")"'
  secure || return 0
  step 0 'Nomad: setup consul -y' 0 "nomad setup consul -y -jwks-url $NOMAD_ADDR/.well-known/jwks.json >setup.log 2>&1; echo \$?"
  step 0 'Nomad: setup consul -y again changes nothing' '0 2' "nomad setup consul -y -jwks-url $NOMAD_ADDR/.well-known/jwks.json >>setup.log 2>&1; echo \$? \$(c acl/binding-rules | jq length)"
}

nomad_jobs() {
  section jobs
  put kv/app/color blue >/dev/null
  put kv/app/tree/a 1 >/dev/null
  put kv/app/tree/sub/b 2 >/dev/null
  put config '{"Kind": "service-defaults", "Name": "api", "Protocol": "http"}' >/dev/null
  job web
  job reader
  step 60 'job: the deployment waits for health, and succeeds' successful 'deployment web 0'
  step 10 'job: HTTP, TCP, gRPC and script checks pass' 'grpc:2 http:2 tcp:2 ttl:2' \
    "c 'health/checks/web' | jq -r 'map(select(.Status == \"passing\")) | group_by(.Type) | map(\"\(.[0].Type):\(length)\") | join(\" \")'"
  step 5 'job: output of the script, weights, tagged address' 'all is well,5,10.77.0.80' \
    "c health/service/web | jq -r '.[0] | [(.Checks[] | select(.Name == \"script\").Output | rtrimstr(\"\n\")), .Service.Weights.Passing, .Service.TaggedAddresses.public.Address] | join(\",\")'"
  step 5 'job: DNS names both instances' 2 'dig @10.77.0.1 -p 8600 +short blue.web.service.consul SRV | grep -c "^1 5 "'
  secure && step 5 'identity: services and tasks have logged in' 'nomad-default-tasks web web-admin' \
    "c 'acl/tokens?authmethod=nomad-workloads' | jq -r '[.[] | .ServiceIdentities[]?.ServiceName, .Roles[]?.Name] | unique | join(\" \")'"
  READER=$(echo n1/alloc/*/reader/local)
  step 20 'template: keys' 'default false a=1 sub/b=2 a' "cat $READER/keys"
  step 15 'template: services, nodes, roots' "2 1 $AGENTS 1 here agent1 [dc1]" \
    "echo \$(grep -c '^web v1 10.77.0.1:[0-9]* 5' $READER/services) \$(grep -cx 'service web' $READER/services) \$(grep -c ^node $READER/services) \$(grep -c 'root true' $READER/services) \$(tail -1 $READER/services)"
  until_ 10 'grep -q start reader.log'
  put kv/app/missing here >/dev/null
  step 20 'template: a new key sends a signal' 'start blue signal' 'xargs <reader.log'
  put kv/app/color green >/dev/null
  step 20 'template: a changed key restarts the task' 'start green' 'tail -1 reader.log'

  if secure; then
    nomad operator root keyring rotate -now >>jobs.log
    job batch
    step 20 'identity: a task logs in right after Nomad has changed its key' 'complete green' 'echo $(n job/batch/allocations | jq -r ".[].ClientStatus") $(cat batch.log)'
  fi

  job web -var release=v2
  step 40 'canary: has its own tags beside the old instances' 'v2 / v1 v1' 'echo $(releases canary) / $(releases live)'
  until_ 30 'nomad job promote -detach web'
  step 60 'canary: promoted, the rest is rolled' 'successful / v2 v2 / 2' 'echo $(deployment web 1) / $(releases live) $(releases canary) / $(c catalog/service/web | jq length)'
  step 15 'template: follows the deployment' 2 "grep -c '^web v2' $READER/services"
  job web -var release=v2 -var tag=green
  step 30 'job: tags change in place' 'v2 v2 / / successful' 'echo $(releases green) / $(releases blue) / $(deployment web 2)'
  job web -var release=broken -var tag=green
  step 40 'canary: one that stays critical fails and is rolled back' 'failed / v2 v2 / 2' 'echo $(deployment web 3) / $(releases live) / $(c catalog/service/web | jq length)'
  local alloc
  alloc=$(n job/web/allocations | jq -r 'map(select(.ClientStatus == "running" and .DesiredStatus == "run"))[0].ID')
  touch "sick-$alloc"
  step 40 'check_restart: an unhealthy task is restarted, and passes again' '1 2' "echo \$(n allocation/$alloc | jq .TaskStates.app.Restarts) \$(passing web)"
}

nomad_mesh() {
  section mesh
  start legacy env NAME=legacy PORT=9005 node app.js
  put catalog/register '{"Node": "outside", "Address": "10.77.0.13", "NodeMeta": {"external-node": "true"}, "Service": {"Service": "legacy", "Port": 9005}}' >/dev/null
  intention api 'front native ingress clear'
  intention legacy 'front clear'
  secure && { # the token of a terminating gateway speaks for the services behind it
    put acl/policy '{"Name": "legacy", "Rules": "service \"legacy\" { policy = \"write\" }"}' >/dev/null
    put acl/binding-rule '{"AuthMethod": "nomad-workloads", "BindType": "policy", "BindName": "legacy", "Selector": "value.nomad_service == terminating"}' >/dev/null
    put acl/policy '{"Name": "border", "Rules": "mesh = \"write\""}' >/dev/null
    put acl/binding-rule '{"AuthMethod": "nomad-workloads", "BindType": "policy", "BindName": "border", "Selector": "value.nomad_service == border"}' >/dev/null
  }
  job mesh
  job gateways
  step 90 'Connect: a call through two sidecars' api 'front 7001'
  step 30 'Connect: an exposed check passes' passing "c health/checks/api | jq -r '.[] | select(.Name == \"exposed\").Status'"
  step 30 'Connect: a native application calls a sidecar' api "ask 'http://10.77.0.1:9003/native?api'"
  step 30 'Connect: transparent proxy, by api.virtual.consul' api "ask 'http://10.77.0.1:9004/call?http://api.virtual.consul/'"
  step 30 'Connect: ingress gateway, with a header of the job' 'api ingress' ingress
  step 30 'Connect: terminating gateway' legacy 'front 7002'
  step 15 'Connect: terminating gateway, by legacy.virtual.consul' legacy "ask 'http://10.77.0.1:9004/call?http://legacy.virtual.consul/'"
  step 30 'Connect: mesh gateway passes its check' 1 'passing border'
  step 40 'Connect: both deployments succeed' 'successful successful' 'echo $(deployment mesh 0) $(deployment gateways 0)'
  step 10 'template: instances in the mesh' 1 "grep -c '^connect api-sidecar-proxy' $READER/services"
  intention api 'native ingress clear'
  step 15 'Connect: an intention denies' 'RBAC: access denied' 'front 7001'
  intention api 'front native ingress clear'
  step 15 'Connect: and allows again' api 'front 7001'
  step 0 'Connect: Envoy has rejected nothing' 0 'cat n1/alloc/*/alloc/logs/connect-*.stderr.0 | grep -c "rejected"'
}

# Nomad compares every 30 s what it wants with what the agent tells, and registers again what differs.
indexes() { for name in $(c catalog/services | jq -r 'keys[] | select(. != "vault")'); do c "catalog/service/$name"; done | jq -c '.[] | [.ServiceName, .ModifyIndex]' | sort; }
nomad_idle_begin() {
  local one
  one=$(c catalog/service/web-admin | jq -c '.[0] | {Node, Address, SkipNodeUpdate: true, Service: {ID: .ServiceID, Service: .ServiceName, Address: .ServiceAddress, Port: .ServicePort, Meta: .ServiceMeta, TaggedAddresses: .ServiceTaggedAddresses, EnableTagOverride: true, Tags: ["theirs"]}}')
  put catalog/register "$one" >/dev/null
  sleep 2
  IDLE_AT=$SECONDS IDLE_WRITES=$(writes) IDLE_EXCUSED=$(excused)
  indexes | grep -v web-admin >indexes
}
nomad_idle_end() {
  [ -n "${IDLE_AT:-}" ] || return
  while ((SECONDS < IDLE_AT + 65)); do sleep 1; done
  section idle
  step 0 'idle for a minute: registrations by Nomad' 0 "echo \$((\$(writes) - $IDLE_WRITES - \$(excused) + $IDLE_EXCUSED))"
  echo "      (with the native service and the terminating gateway: $(($(writes) - IDLE_WRITES)) in $((SECONDS - IDLE_AT)) s)"
  step 0 'idle for a minute: services that changed in the catalog' '' 'indexes | grep -v web-admin | diff indexes -'
  step 0 'idle for a minute: tags from outside stay (enable_tag_override)' 1 "c 'catalog/service/web-admin?tag=theirs' | jq length"
  step 0 'Nomad: no sync has failed' 0 'grep -c "failed to update services" nomad1.log'
}

nomad_before_outage() { RESTARTS=$(restarts); }
nomad_after_outage() {
  [ -n "${READER:-}" ] || return
  step 60 "$1: services of jobs pass" '2 1 1 1' 'echo $(passing web) $(passing api) $(passing api-sidecar-proxy) $(passing ingress)'
  put kv/app/tree/a "$1" >/dev/null
  step 60 "$1: templates follow" "default true a=$1 sub/b=2 a" "sed s/^here/default/ $READER/keys"
  intention api 'native ingress clear'
  step 60 "$1: proxies get changes" 'RBAC: access denied' 'front 7001'
  intention api 'front native ingress clear'
  step 30 "$1: calls pass" 'api legacy api ingress' 'echo $(front 7001) $(front 7002) $(ingress)'
  step 0 "$1: no task was restarted" "$RESTARTS" restarts
}

nomad_stop() {
  section cleanup
  stop nomad1 KILL
  start nomad1 nomad agent -config nomad1.hcl
  until_ 30 'ask -f http://10.77.0.1:4646/v1/agent/health'
  step 40 'restarted Nomad client: services pass, calls pass' '2 api' 'echo $(passing web) $(front 7001)'
  for name in web reader mesh gateways; do nomad job stop -detach $name >>jobs.log 2>&1; done
  step 60 'stop: services and sidecars are gone' 'consul legacy nomad nomad-client' "c catalog/services | jq -r 'keys - [\"vault\"] | join(\" \")'"
  step 10 'stop: checks are gone' 1 "c agent/checks | jq 'map(select(.ServiceName != \"vault\")) | length'"
  secure && step 30 'stop: tokens of workloads are gone' 0 logins
  stop nomad1 INT
  step 15 'stop: the Nomad client takes its service away' 0 'c catalog/service/nomad-client | jq length'
}
