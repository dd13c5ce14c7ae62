# Three Tribune servers, and two containers of each service. `npm run shop` builds the images and starts it.
#   curl http://127.0.0.1:8080/
#   http://127.0.0.1:8500/ui/

x-server: &server
  image: tribune/agent
  command: agent -server -ui -bootstrap-expect=3 -client=0.0.0.0 -grpc-port=8502 -retry-join=server-1 -retry-join=server-2 -retry-join=server-3
  restart: unless-stopped

# No agent runs beside the services. They reach whichever server answers, over gRPC.
x-service: &service
  image: examples/shop
  environment:
    TRIBUNE_GRPC_ADDR: server-1:8502,server-2:8502,server-3:8502
  init: true
  restart: unless-stopped
  deploy:
    replicas: 2

services:
  server-1:
    <<: *server
    hostname: server-1
    volumes: [server-1:/tribune/data]
    ports: ['127.0.0.1:8500:8500']
  server-2:
    <<: *server
    hostname: server-2
    volumes: [server-2:/tribune/data]
  server-3:
    <<: *server
    hostname: server-3
    volumes: [server-3:/tribune/data]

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
