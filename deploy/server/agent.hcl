# One of three servers. Copy it to /etc/tribune.d/ on each, with join.hcl.
server           = true
bootstrap_expect = 3

datacenter = "dc1"
data_dir   = "/var/lib/tribune"

# Other agents reach this one at the machine's private address.
bind_addr = "{{ GetPrivateIP }}"

# Only programs on this machine reach HTTP, gRPC and DNS.
client_addr = "127.0.0.1"

ports {
  grpc = 8502
}

ui_config {
  enabled = true
}

limits {
  http_max_conns_per_client = 200
}

log_level = "info"
