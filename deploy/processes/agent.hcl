# A server whose pieces are programs of their own on one machine. All read this file:
#   echo "pieces { token = \"$(tribune keygen)\" }" > token.hcl
#   tribune agent -pieces=gossip -config-dir=deploy/processes -config-file=token.hcl
# and so on with raft-core, health-runner, catalog-api and dns-gateway, in any order.
server           = true
bootstrap_expect = 1
node_name        = "tribune-1"
node_id          = "6b6dd1a4-5a4e-4c0f-9a3e-2f0f6c1d7b10"
data_dir         = "/var/lib/tribune"
bind_addr        = "127.0.0.1"

ports {
  grpc     = 8502
  serf_wan = -1
}

# The others attach to raft-core, which keeps their files.
pieces { owner = "127.0.0.1:8309" }
