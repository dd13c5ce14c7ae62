# Three servers, and a client agent beside a web server whose health it checks.
#   npm run images && docker compose -f deploy/compose/cluster.yaml up
#   The web UI is at http://127.0.0.1:8500/ui/
#   curl 'http://127.0.0.1:8500/v1/health/service/web?passing'
#   dig @127.0.0.1 -p 8600 web.service.consul

x-agent: &agent
  image: tribune/agent
  read_only: true
  tmpfs: [/tmp]
  restart: unless-stopped

x-server: &server
  <<: *agent
  command: >-
    agent -server -bootstrap-expect=3 -client=0.0.0.0
    -retry-join=server-1 -retry-join=server-2 -retry-join=server-3

services:
  server-1:
    <<: *server
    hostname: server-1
    volumes: [server-1:/tribune/data]
  server-2:
    <<: *server
    hostname: server-2
    volumes: [server-2:/tribune/data]
  server-3:
    <<: *server
    hostname: server-3
    volumes: [server-3:/tribune/data]

  client:
    <<: *agent
    hostname: client
    command: >-
      agent -ui -client=0.0.0.0 -grpc-port=8502
      -retry-join=server-1 -retry-join=server-2 -retry-join=server-3
    volumes:
      - client:/tribune/data
      - ../services:/tribune/config:ro
    ports:
      - "127.0.0.1:8500:8500"
      - "127.0.0.1:8502:8502"
      - "127.0.0.1:8600:8600/udp"
      - "127.0.0.1:8600:8600"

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
