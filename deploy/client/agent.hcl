# The agent of a machine that runs applications.
# Copy it to /etc/tribune.d/, with join.hcl and the machine's services.
server = false

datacenter = "dc1"
data_dir   = "/var/lib/tribune"

bind_addr   = "{{ GetPrivateIP }}"
client_addr = "127.0.0.1"

ports {
  grpc = 8502
}

ui_config {
  enabled = true
}

# Allows script checks, but only those in this machine's configuration files.
# enable_local_script_checks = true

log_level = "info"
