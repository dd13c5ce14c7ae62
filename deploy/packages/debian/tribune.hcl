# The agent reads all files in this folder that end in .hcl or .json. The keys are those of Consul.
# Examples of servers and clients: /usr/share/doc/tribune/examples/
# After a change: tribune validate /etc/tribune.d && systemctl reload tribune

# This file is read after consul.hcl. Remove this line if you have copied that one, so that its data_dir applies.
data_dir = "/var/lib/tribune"

# datacenter = "dc1"

# The address that other agents reach. By default the only private address of this machine.
# bind_addr = "{{ GetInterfaceIP \"eth0\" }}"

# Where applications reach HTTP and DNS. By default only on this machine.
# client_addr = "0.0.0.0"

# The addresses of the servers.
# retry_join = ["10.0.0.11", "10.0.0.12", "10.0.0.13"]

# On each of three servers:
# server           = true
# bootstrap_expect = 3
