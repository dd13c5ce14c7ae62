# Three servers without TLS, ACLs or a gossip key, unless your overlay adds them. A new installation uses ../../secure.
# The other files are rendered from the chart: npm run manifests -- --write
resources: [server.yaml, dns.yaml]
