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
  # At the first start, server-1 founds the cluster, and the others join with its invitations.
  entrypoint:
    - init.sh
    - sh
    - -ec
    - |
      unset TRIBUNE_HTTP_TOKEN_FILE
      places='-config-dir=config -data-dir=agent'
      if [ "$$(hostname)" = server-1 ] && [ ! -e ../secrets/server-3.invitation ]; then
        grep -qs ^tribune1_ report ||
          tribune cluster init $$places -token-sink-file=../secrets/management.token > report
        grep ^tribune1_client report > ../invitations/client.invitation
        grep ^tribune1_server report | sed -n 1p > ../secrets/server-2.invitation
        grep ^tribune1_server report | sed -n 2p > ../secrets/server-3.invitation
      elif [ ! -e config/cluster.hcl ]; then
        invitation=$${INVITATION:-/tribune/secrets/$$(hostname).invitation}
        until [ -s "$$invitation" ]; do echo "Waiting for $$invitation" && sleep 2; done
        tribune cluster join $$places "@$$invitation"
      fi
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
