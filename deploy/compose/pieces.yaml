# One server made of its five pieces, each in a container of its own.
# All have the same configuration, `pieces/agent.hcl`.
# There are two DNS gateways, so that one can be replaced while the other answers.
#   npm run images && docker compose -f deploy/compose/pieces.yaml up
#   curl -X PUT -d '{"Name":"web","Port":8080}' \
#     http://127.0.0.1:8500/v1/agent/service/register
#   dig @127.0.0.1 -p 8600 web.service.consul SRV

name: tribune-pieces

x-piece: &piece
  read_only: true
  restart: unless-stopped
  command: -config-dir=/tribune/config -config-dir=/tribune/secrets
  depends_on: { secrets: { condition: service_completed_successfully } }
  volumes:
    - &configuration ./pieces:/tribune/config:ro
    - &secrets secrets:/tribune/secrets:ro

x-dns-gateway: &dns-gateway
  <<: *piece
  image: tribune/dns-gateway
  # Only for a gateway that takes its place and reads no files,
  # such as that in deploy/examples.
  environment:
    TRIBUNE_CATALOG_ADDRESS: catalog-api:8502

services:
  # It generates the token with which the pieces attach to raft-core, once.
  secrets:
    image: tribune/raft-core
    user: root # A new volume belongs to root.
    network_mode: none
    healthcheck: { disable: true }
    tmpfs: [/tribune/data]
    volumes: ["secrets:/secrets"]
    entrypoint:
      - sh
      - -ec
      - '[ -s /secrets/token.hcl ] || echo "pieces { token = \"$$(tribune keygen)\" }" > /secrets/token.hcl'

  gossip:
    <<: *piece
    image: tribune/gossip
    networks:
      default:
        ipv4_address: 172.30.85.2

  raft-core:
    <<: *piece
    image: tribune/raft-core
    volumes: [*configuration, *secrets, "raft-core:/tribune/data"]

  health-runner:
    <<: *piece
    image: tribune/health-runner

  catalog-api:
    <<: *piece
    image: tribune/catalog-api
    tmpfs: [/tmp]
    ports:
      - "127.0.0.1:8500:8500"
      - "127.0.0.1:8502:8502"

  dns-gateway-1:
    <<: *dns-gateway
    ports: ["127.0.0.1:8600:8600/udp", "127.0.0.1:8600:8600"]
    networks:
      default:
        ipv4_address: 172.30.85.3

  dns-gateway-2:
    <<: *dns-gateway
    ports: ["127.0.0.1:8601:8600/udp", "127.0.0.1:8601:8600"]
    networks:
      default:
        ipv4_address: 172.30.85.4

# Fixed addresses: that of the node, and those of the DNS gateways,
# which resolvers have in their configuration.
networks:
  default:
    ipam:
      config:
        - subnet: 172.30.85.0/24
          ip_range: 172.30.85.128/25 # Of the addresses that are not fixed.

volumes:
  raft-core:
  secrets:
