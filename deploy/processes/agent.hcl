# A server whose pieces are programs of their own on one machine. All read this file:
#   tribune agent -pieces=gossip -config-dir=deploy/processes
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

# Where each serves the others. These are the defaults; pieces on other machines
# have addresses that all can reach.
pieces {
  gossip        { address = "127.0.0.1:8311" }
  raft-core     { address = "127.0.0.1:8309" }
  health-runner { address = "127.0.0.1:8321" }
  catalog-api   { address = "127.0.0.1:8504" }
  dns-gateway   { address = "127.0.0.1:8602" }
}
