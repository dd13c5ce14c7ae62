# All components of components.yaml read this file, and then their own secrets.
server           = true
bootstrap_expect = 3
retry_join       = ["gossip-1", "gossip-2", "gossip-3"]
retry_interval   = "5s"
client_addr      = "0.0.0.0"
ui_config { enabled = true }

ports {
  http     = -1
  https    = 8501
  grpc_tls = 8503
}

tls {
  defaults {
    ca_file         = "/tribune/secrets/ca.pem"
    cert_file       = "/tribune/secrets/cert.pem"
    key_file        = "/tribune/secrets/key.pem"
    verify_outgoing = true
  }
  internal_rpc {
    verify_incoming        = true
    verify_server_hostname = true
  }
}
auto_encrypt { allow_tls = true }

acl {
  enabled                  = true
  default_policy           = "deny"
  enable_token_persistence = true
}

# Only raft-core writes the data, the snapshots and the audit log.
data_dir = "/tribune/data"
snapshot_agent {
  snapshot { interval = "1h" }
}
audit {
  enabled = true
  sink "file" {
    path             = "/tribune/data/audit.json"
    rotate_bytes     = 100000000
    rotate_max_files = 10
  }
}
