# Runs another DNS gateway as the service dns-gateway of components.yaml.
# docs/reference/dns-gateway.md explains the variables.

services:
  dns-gateway:
    image: ${GATEWAY_IMAGE:-examples/dns-gateway}
    command: !reset null
    healthcheck: !reset null
    depends_on: { tokens: { condition: service_completed_successfully } }
    environment:
      TRIBUNE_CATALOG_ADDRESS: catalog-api:8503
      TRIBUNE_DNS_ADDRESS: 0.0.0.0:8600
      TRIBUNE_ADMIN_ADDRESS: 0.0.0.0:8601
      TRIBUNE_DNS_TOKEN_FILE: /tribune/secrets/dns.token
      TRIBUNE_TLS_CA_FILE: /tribune/secrets/ca.pem
      TRIBUNE_TLS_CERT_FILE: /tribune/secrets/cert.pem
      TRIBUNE_TLS_KEY_FILE: /tribune/secrets/key.pem
      TRIBUNE_TLS_SERVER_NAME: server.dc1.consul
    user: "1000:1000" # Only this user can read the secrets.
