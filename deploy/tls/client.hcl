# TLS for a client agent. Copy it to /etc/tribune.d/tls.hcl.
# The agent gets its own certificate from the servers.
tls {
  defaults {
    ca_file         = "/etc/tribune.d/tls/ca.pem"
    verify_outgoing = true
  }
  internal_rpc {
    verify_server_hostname = true
  }
}

auto_encrypt {
  tls = true
}
