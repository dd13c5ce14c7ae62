# The agent reads all files in this folder that end in .hcl or .json. The keys are those of Consul.
# "tribune cluster init" and "tribune cluster join" write cluster.hcl, which this file overrides.
# Examples for a setup by hand: /usr/share/doc/tribune/examples/
# After a change: tribune validate /etc/tribune.d && systemctl reload tribune

# This file is read after consul.hcl. Remove this line if you have copied that one, so that its data_dir applies.
data_dir = "/var/lib/tribune"

# datacenter = "dc1"

# The address that other agents reach. By default the only private address of this machine.
# bind_addr = "{{ GetInterfaceIP \"eth0\" }}"
