# Three Tribune servers, and two containers of each service. `npm run shop` builds the images and starts it.
#   curl http://127.0.0.1:8080/

name: tribune-shop

# No agent runs beside the services. They reach whichever server answers, over gRPC with TLS.
x-service: &service
  image: examples/shop
  environment:
    TRIBUNE_GRPC_ADDR: server-1:8503,server-2:8503,server-3:8503
    TRIBUNE_TLS_SERVER_NAME: server.dc1.consul
    TRIBUNE_CACERT: /secrets/ca.pem
    TRIBUNE_HTTP_TOKEN_FILE: /secrets/shop.token
  volumes: ['shop-secrets:/secrets:ro']
  depends_on: { access: { condition: service_completed_successfully } }
  init: true
  restart: unless-stopped
  deploy:
    replicas: 2

services:
  server-1: { extends: { file: ../../compose/secure-cluster.yaml, service: server-1 } }
  server-2: { extends: { file: ../../compose/secure-cluster.yaml, service: server-2 } }
  server-3: { extends: { file: ../../compose/secure-cluster.yaml, service: server-3 } }

  # It gives the services the cluster's CA, and a token with only the permissions that they need.
  access:
    image: tribune/agent
    network_mode: service:server-1
    depends_on: { server-1: &ready { condition: service_healthy }, server-2: *ready, server-3: *ready }
    healthcheck: { disable: true }
    tmpfs: [/consul/data]
    working_dir: /tribune/secrets
    volumes: ['shop-secrets:/tribune/secrets', 'secrets:/servers:ro', 'server-1:/server-1:ro']
    environment:
      TRIBUNE_HTTP_TOKEN_FILE: /servers/management.token
      RULES: |
        service "shop"             { policy = "write" }
        service "catalog"          { policy = "write" }
        service "stock"            { policy = "write" }
        node_prefix ""             { policy = "read" }
        key_prefix "config/shop/"  { policy = "read" }
        key_prefix "shop/"         { policy = "write" }
        key "service/stock/leader" { policy = "write" }
        session "leased"           { policy = "write" }
    entrypoint:
      - sh
      - -ec
      - |
        cp /server-1/agent/ca.pem .
        [ ! -s shop.token ] || exit 0
        tribune acl policy list | grep -qx shop: || tribune acl policy create -name shop -rules "$$RULES"
        tribune acl token create -description shop -policy-name shop | awk '/^SecretID/ { print $$2 }' > shop.token
        test -s shop.token

  shop:
    <<: *service
    command: /shop/shop.js
    ports: ['127.0.0.1:8080-8081:8080']
  catalog:
    <<: *service
    command: /shop/catalog.js
  stock:
    <<: *service
    command: /shop/stock.js

volumes:
  server-1:
  server-2:
  server-3:
  secrets:
  invitations:
  shop-secrets:
