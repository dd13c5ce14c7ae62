# TLS between the pieces of pieces.yaml, and HTTPS on port 8501. The certificates are in the folder `certificates` beside this file.
#   docker compose -f deploy/compose/pieces.yaml -f deploy/compose/pieces-tls.yaml up
#   curl --cacert deploy/compose/certificates/consul-agent-ca.pem https://localhost:8501/v1/status/leader

x-server: &server
  command: -config-dir=/tribune/config -config-dir=/tribune/secrets -config-file=/tribune/with-tls/server.hcl
  volumes: &tls
    - ./pieces-tls:/tribune/with-tls:ro
    - ./certificates:/tribune/tls:ro

x-dns-gateway: &dns-gateway
  command: -config-dir=/tribune/config -config-dir=/tribune/secrets -config-file=/tribune/with-tls/client.hcl
  volumes: *tls

services:
  gossip: *server
  raft-core: *server
  health-runner: *server
  catalog-api:
    <<: *server
    ports: ["127.0.0.1:8501:8501"]
    # The image has its probes at 8503, which is `ports.grpc_tls` here.
    environment:
      TRIBUNE_ADMIN_ADDRESS: 0.0.0.0:8505
  dns-gateway-1: *dns-gateway
  dns-gateway-2: *dns-gateway
