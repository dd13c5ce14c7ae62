# The configuration of all containers in pieces.yaml.
server           = true
bootstrap_expect = 1
node_name        = "tribune-1"
node_id          = "6b6dd1a4-5a4e-4c0f-9a3e-2f0f6c1d7b10"
data_dir         = "/tribune/data"
client_addr      = "0.0.0.0"

# That of the node, which gossip tells the others and the health runner registers.
advertise_addr = "172.30.85.2"

ports {
  grpc     = 8502
  serf_wan = -1
}

# The others attach to raft-core, which keeps their files.
pieces { owner = "raft-core:8309" }
