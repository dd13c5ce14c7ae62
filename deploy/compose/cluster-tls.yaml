# TLS for cluster.yaml: between all agents, and HTTPS on port 8501 of the first server.
# The client agent gets its certificate from the servers. The servers' certificates are
# in the directory `certificates` beside this file.
#   docker compose -f deploy/compose/cluster.yaml -f deploy/compose/cluster-tls.yaml up
#   curl --cacert deploy/compose/certificates/consul-agent-ca.pem \
#     https://localhost:8501/v1/status/leader

x-server: &server
  environment:
    TRIBUNE_LOCAL_CONFIG: |
      {
        "ports": { "https": 8501 },
        "auto_encrypt": { "allow_tls": true },
        "tls": {
          "defaults": {
            "ca_file": "/tribune/tls/consul-agent-ca.pem",
            "cert_file": "/tribune/tls/dc1-server-consul-0.pem",
            "key_file": "/tribune/tls/dc1-server-consul-0-key.pem",
            "verify_outgoing": true
          },
          "internal_rpc": { "verify_incoming": true, "verify_server_hostname": true }
        }
      }
  volumes: ["./certificates:/tribune/tls:ro"]

services:
  server-1:
    <<: *server
    ports: ["127.0.0.1:8501:8501"]
  server-2: *server
  server-3: *server
  client:
    environment:
      TRIBUNE_LOCAL_CONFIG: |
        {
          "auto_encrypt": { "tls": true },
          "tls": {
            "defaults": {
              "ca_file": "/tribune/ca/consul-agent-ca.pem",
              "verify_outgoing": true
            }
          }
        }
    volumes: ["./certificates/consul-agent-ca.pem:/tribune/ca/consul-agent-ca.pem:ro"]
