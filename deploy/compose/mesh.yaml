# `web` calls `api` through the service mesh. Each of the two has an agent and an Envoy beside it, as on a machine of its own.
#   npm run images && docker compose -f deploy/compose/mesh.yaml up
#   curl http://127.0.0.1:8080/
#   docker compose -f deploy/compose/mesh.yaml exec server tribune intention create -deny web api

name: tribune-mesh

x-agent: &agent
  image: tribune/agent
  command: agent -retry-join=server -retry-interval=1s -grpc-port=8502
  read_only: true
  tmpfs: [/tmp]
  restart: unless-stopped

# Any program. Nothing outside of its machine can connect to it.
x-program: &program
  image: node:26-bookworm-slim
  user: node
  read_only: true
  init: true

# Started again until its agent runs.
x-sidecar: &sidecar
  image: tribune/envoy
  build: { dockerfile: sidecar.Dockerfile }
  pull_policy: build
  healthcheck: { disable: true }
  restart: unless-stopped

services:
  server:
    <<: *agent
    command: agent -server -ui -bootstrap-expect=1 -client=0.0.0.0
    environment:
      TRIBUNE_LOCAL_CONFIG: '{ "connect": { "enabled": true } }'
    ports: ["127.0.0.1:8500:8500"]

  api-machine:
    <<: *agent
    environment:
      TRIBUNE_LOCAL_CONFIG: |
        { "service": { "name": "api", "port": 9000, "connect": { "sidecar_service": {} } } }
  api:
    <<: *program
    network_mode: service:api-machine
    command: [node, -e, "require('node:http').createServer((_, answer) => answer.end('hello\\n')).listen(9000, '127.0.0.1')"]
  api-sidecar:
    <<: *sidecar
    network_mode: service:api-machine
    command: connect envoy -sidecar-for api

  web-machine:
    <<: *agent
    environment:
      TRIBUNE_LOCAL_CONFIG: |
        {
          "service": {
            "name": "web",
            "port": 8080,
            "connect": {
              "sidecar_service": { "proxy": { "upstreams": [{ "destination_name": "api", "local_bind_port": 9191 }] } }
            }
          }
        }
    ports: ["127.0.0.1:8080:8080"]
  web:
    <<: *program
    network_mode: service:web-machine
    command:
      - node
      - -e
      - |
        require('node:http').createServer(async (_, answer) => {
          const said = await fetch('http://127.0.0.1:9191/').then((response) => response.text()).catch(() => 'nothing\n');
          answer.end(`api says $${said}`);
        }).listen(8080);
  web-sidecar:
    <<: *sidecar
    network_mode: service:web-machine
    command: connect envoy -sidecar-for web
