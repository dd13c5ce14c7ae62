# Three servers, each component in a container of its own, with TLS, gossip
# encryption and default-deny ACLs. The web UI is at https://localhost:8501/ui/.
#   npm run images
#   docker compose -f deploy/compose/components.yaml up --detach --wait
#   docker compose -f deploy/compose/components.yaml run --rm cli cat management.token

name: tribune-components

x-components:
  - &component
    read_only: true
    restart: unless-stopped
    healthcheck: { start_period: 5m, interval: 30s } # All of them share one machine.
    depends_on: { secrets: &done { condition: service_completed_successfully } }
    volumes:
      - &config ./components:/tribune/config:ro
      - server-secrets:/tribune/secrets:ro
  - &raft-core { <<: *component, image: tribune/raft-core, tmpfs: [/tmp] }
  - &gossip { <<: *component, image: tribune/gossip }
  - &health-runner { <<: *component, image: tribune/health-runner }
  - &catalog-api
    <<: *component
    image: tribune/catalog-api
    tmpfs: [/tmp] # Snapshots pass through it.
    environment: { TRIBUNE_ADMIN_ADDRESS: "0.0.0.0:8505" } # gRPC has port 8503.
  - &dns-gateway
    <<: *component
    image: tribune/dns-gateway
    volumes: [*config, "gateway-secrets:/tribune/secrets:ro"]

x-servers:
  - &server-1
    command: -config-dir=config -config-dir=secrets -node=server-1
      -hcl='pieces { owner = "raft-core-1:8309" }'
  - &server-2
    command: -config-dir=config -config-dir=secrets -node=server-2
      -hcl='pieces { owner = "raft-core-2:8309" }'
  - &server-3
    command: -config-dir=config -config-dir=secrets -node=server-3
      -hcl='pieces { owner = "raft-core-3:8309" }'
  - &any-server
    command: -config-dir=config -config-dir=secrets -hcl='pieces {
      servers = ["raft-core-1:8309", "raft-core-2:8309", "raft-core-3:8309"] }'

x-admin: &admin
  image: tribune/agent
  read_only: true
  tmpfs: [/tmp, /consul/data]
  healthcheck: { disable: true }
  working_dir: /secrets/admin
  environment:
    TRIBUNE_HTTP_ADDR: https://catalog-api-1:8501 # Or the next that is ready.
    TRIBUNE_HTTP_TOKEN_FILE: management.token
    TRIBUNE_CACERT: consul-agent-ca.pem
  volumes:
    - *config
    - admin-secrets:/secrets/admin
    - server-secrets:/secrets/server
    - gateway-secrets:/secrets/gateway
    - owner-secrets-1:/secrets/owner-1
    - owner-secrets-2:/secrets/owner-2
    - owner-secrets-3:/secrets/owner-3

services:
  raft-core-1:
    <<: [*raft-core, *server-1]
    hostname: server-1
    volumes: [*config, "owner-secrets-1:/tribune/secrets:ro", "data-1:/tribune/data"]
  gossip-1: { <<: [*gossip, *server-1] }
  health-runner-1: { <<: [*health-runner, *server-1] }
  catalog-api-1:
    <<: [*catalog-api, *server-1]
    ports: ["127.0.0.1:8501:8501", "127.0.0.1:8503:8503"]
  dns-gateway-1:
    <<: [*dns-gateway, *server-1]
    ports: ["127.0.0.1:8600:8600/udp", "127.0.0.1:8600:8600"]

  raft-core-2:
    <<: [*raft-core, *server-2]
    hostname: server-2
    volumes: [*config, "owner-secrets-2:/tribune/secrets:ro", "data-2:/tribune/data"]
  gossip-2: { <<: [*gossip, *server-2] }
  health-runner-2: { <<: [*health-runner, *server-2] }
  catalog-api-2:
    <<: [*catalog-api, *server-2]
    ports: ["127.0.0.1:8511:8501", "127.0.0.1:8513:8503"]
  dns-gateway-2:
    <<: [*dns-gateway, *server-2]
    ports: ["127.0.0.1:8610:8600/udp", "127.0.0.1:8610:8600"]

  raft-core-3:
    <<: [*raft-core, *server-3]
    hostname: server-3
    volumes: [*config, "owner-secrets-3:/tribune/secrets:ro", "data-3:/tribune/data"]
  gossip-3: { <<: [*gossip, *server-3] }
  health-runner-3: { <<: [*health-runner, *server-3] }
  catalog-api-3:
    <<: [*catalog-api, *server-3]
    ports: ["127.0.0.1:8521:8501", "127.0.0.1:8523:8503"]
  dns-gateway-3:
    <<: [*dns-gateway, *server-3]
    ports: ["127.0.0.1:8620:8600/udp", "127.0.0.1:8620:8600"]

  # These replicas get free ports, so `--scale` can start any number of them.
  catalog-api:
    <<: [*catalog-api, *any-server]
    ports: ["127.0.0.1::8501", "127.0.0.1::8503"]
  dns-gateway:
    <<: [*dns-gateway, *any-server]
    ports: ["127.0.0.1::8600/udp", "127.0.0.1::8600"]

  secrets:
    <<: *admin
    entrypoint: [sh, /tribune/config/secrets.sh]
    user: root # New volumes belong to root.
    network_mode: none
    volumes:
      - ./components:/tribune/config # It makes these files readable for the components.
      - admin-secrets:/secrets/admin
      - server-secrets:/secrets/server
      - gateway-secrets:/secrets/gateway
      - owner-secrets-1:/secrets/owner-1
      - owner-secrets-2:/secrets/owner-2
      - owner-secrets-3:/secrets/owner-3
  tokens:
    <<: *admin
    entrypoint: [init.sh, sh, /tribune/config/tokens.sh]
    depends_on: { secrets: *done }
  token-keeper:
    <<: *admin
    entrypoint: [init.sh, sh, /tribune/config/keep-tokens.sh]
    healthcheck: { test: [CMD, test, -s, /secrets/gateway/dns.token] }
    restart: unless-stopped
    depends_on: # It stops before the servers, so that they can audit its last requests.
      tokens: *done
      raft-core-1: &started { condition: service_started }
      raft-core-2: *started
      raft-core-3: *started
  cli:
    <<: *admin
    entrypoint: [sh, /tribune/config/at-a-server.sh]
    command: members
    profiles: [cli]

volumes:
  data-1:
  data-2:
  data-3:
  admin-secrets:
  server-secrets:
  gateway-secrets:
  owner-secrets-1:
  owner-secrets-2:
  owner-secrets-3:
