# A compose file for Consul with what such files usually have: commands as text and as lists, variables, mounted
# configuration, a check with curl, a client that waits for a healthy server, and a container that runs one command.
version: '3.9'

x-server: &server
  image: hashicorp/consul:1.22
  restart: always
  environment:
    - CONSUL_BIND_INTERFACE=eth0
    - CONSUL_CLIENT_INTERFACE=eth0
    - 'CONSUL_LOCAL_CONFIG={"datacenter": "east", "skip_leave_on_interrupt": true, "performance": {"raft_multiplier": 1}}'
  command: 'agent -server -ui -bootstrap-expect=3 -client=0.0.0.0 -retry-join=consul-1 -retry-join=consul-2 -retry-join=consul-3'
  healthcheck:
    test: ['CMD-SHELL', 'curl -sf http://localhost:8500/v1/status/leader | grep -q 8300']
    interval: 2s
    timeout: 20s
    retries: 60

services:
  consul-1:
    <<: *server
    hostname: consul-1
    volumes: [consul-1:/consul/data]
    ports: ['8500:8500', '8600:8600/tcp', '8600:8600/udp']
  consul-2:
    <<: *server
    hostname: consul-2
    volumes: [consul-2:/consul/data]
  consul-3:
    <<: *server
    hostname: consul-3
    volumes: [consul-3:/consul/data]

  client:
    image: hashicorp/consul:1.22
    user: root
    depends_on:
      consul-1:
        condition: service_healthy
    environment:
      - 'CONSUL_LOCAL_CONFIG={"datacenter": "east", "node_name": "client"}'
    # `consul agent` reads only the files that it is told to read.
    entrypoint: sh -c 'exec docker-entrypoint.sh consul agent -data-dir=/consul/data -config-file=/web.hcl -retry-join=consul-1'
    volumes:
      - ../../../../../deploy/services/web.hcl:/web.hcl:ro
      - ../../../../../deploy/server:/consul/config:ro

  setup:
    image: hashicorp/consul:1.22
    environment:
      CONSUL_HTTP_ADDR: http://consul-1:8500
    depends_on:
      consul-1:
        condition: service_healthy
    command: kv put greeting hello

volumes:
  consul-1:
  consul-2:
  consul-3:
