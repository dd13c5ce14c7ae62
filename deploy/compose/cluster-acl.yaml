# Gives each agent of cluster.yaml a directory for its ACL settings and tokens.
# The manual's guide "Containers" fills them, and adds this file to cluster-tls.yaml.
# An agent reads /consul/config as well as /tribune/config.

services:
  server-1:
    volumes: ["./secrets/server-1:/consul/config:ro"]
  server-2:
    volumes: ["./secrets/server-2:/consul/config:ro"]
    ports: ["127.0.0.1:8511:8501"] # Prometheus scrapes each server.
  server-3:
    volumes: ["./secrets/server-3:/consul/config:ro"]
    ports: ["127.0.0.1:8521:8501"]
  client:
    volumes: ["./secrets/client:/consul/config:ro"]
