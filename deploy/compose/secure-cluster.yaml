# Three servers, and a client agent beside a web server, with TLS, a gossip key and default-deny ACLs.
# The manual's guide "Containers" shows how to use them.
#   npm run images
#   docker compose -f deploy/compose/secure-cluster.yaml up --detach --wait

name: tribune-cluster

x-agent: &agent
  image: tribune/agent
  read_only: true
  tmpfs: [/tmp, /consul/data]
  working_dir: /tribune/data
  restart: unless-stopped
  # At the first start, server-1 founds the cluster and invites the others.
  entrypoint:
    - init.sh
    - sh
    - -ec
    - |
      places='-config-dir=config -data-dir=agent'
      invitation=$${INVITATION:-/tribune/secrets/$$(hostname).invitation}
      is_first() { [ "$$(hostname)" = server-1 ]; }
      # An invitation has the servers' addresses, which change. So those who have not joined get a new one.
      invite() {
        for attempt in $$(seq 60); do tokens=$$(tribune acl token list 2> /dev/null) && break; sleep 2; done
        echo "$$tokens" | grep -q "Invited .* $$1$$" || tribune cluster invite create $$3 > $$2/$$1.invitation
      }
      if is_first && [ ! -e config/cluster.hcl ] && [ ! -e ../secrets/server-2.invitation ]; then
        tribune cluster init $$places -token-sink-file=../secrets/management.token > /dev/null
      fi
      until [ -e config/cluster.hcl ]; do
        [ -s "$$invitation" ] || echo "Waiting for $$invitation"
        [ -s "$$invitation" ] && tribune cluster join $$places "@$$invitation" || sleep 2
      done
      if is_first; then
        ( { invite server-2 ../secrets -server; invite server-3 ../secrets -server; invite client ../invitations; } & )
      fi
      unset TRIBUNE_HTTP_TOKEN_FILE
      exec docker-entrypoint.sh tribune agent $$places \
        -retry-join=server-1 -retry-join=server-2 -retry-join=server-3 "$$@"
    - sh

x-server: &server
  <<: *agent
  command: ['-hcl=addresses { grpc_tls = "0.0.0.0" }']
  environment:
    TRIBUNE_HTTP_TOKEN_FILE: /tribune/secrets/management.token # For `docker compose exec`.

services:
  server-1:
    <<: *server
    hostname: server-1
    volumes:
      - server-1:/tribune/data
      - secrets:/tribune/secrets
      - invitations:/tribune/invitations
    ports: ["127.0.0.1:8501:8501", "127.0.0.1:8503:8503"]
  server-2:
    <<: *server
    hostname: server-2
    volumes: [server-2:/tribune/data, secrets:/tribune/secrets]
    ports: ["127.0.0.1:8511:8501"]
  server-3:
    <<: *server
    hostname: server-3
    volumes: [server-3:/tribune/data, secrets:/tribune/secrets]
    ports: ["127.0.0.1:8521:8501"]

  client:
    <<: *agent
    hostname: client
    command: ['-hcl=addresses { dns = "0.0.0.0" }']
    environment:
      INVITATION: /tribune/invitations/client.invitation
    volumes: [client:/tribune/data, "invitations:/tribune/invitations:ro"]
    ports: ["127.0.0.1:8600:8600/udp", "127.0.0.1:8600:8600"]

  # Any web server. It shares the network of its agent, so both have one address.
  web:
    image: node:26-bookworm-slim
    network_mode: service:client
    user: node
    read_only: true
    init: true
    command:
      - node
      - -e
      - >-
        require('node:http')
        .createServer((_, response) => response.end('hello\n')).listen(8080)

volumes:
  server-1:
  server-2:
  server-3:
  client:
  secrets: # Only the servers get the management token and their invitations.
  invitations:
