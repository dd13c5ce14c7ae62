# TLS for a server. Copy it to /etc/tribune.d/tls.hcl.
ports {
  https    = 8501
  grpc_tls = 8503
}

tls {
  defaults {
    ca_file         = "/etc/tribune.d/tls/ca.pem"
    cert_file       = "/etc/tribune.d/tls/server.pem"
    key_file        = "/etc/tribune.d/tls/server-key.pem"
    verify_outgoing = true
  }
  # Only agents with a certificate connect, and only servers act as servers.
  internal_rpc {
    verify_incoming        = true
    verify_server_hostname = true
  }
}

# Client agents get their certificates from the servers.
auto_encrypt {
  allow_tls = true
}
