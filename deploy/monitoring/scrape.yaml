# A configuration for Prometheus that scrapes three servers with TLS and ACLs.
# Put alerts.yaml, the cluster's ca.pem and a file with the token beside it.
global:
  evaluation_interval: 15s # The default of a minute would delay every alert.

rule_files: [alerts.yaml]

scrape_configs:
  - job_name: tribune
    scrape_interval: 15s
    scheme: https
    tls_config:
      ca_file: ca.pem
      server_name: server.dc1.consul # Every server's certificate has this name.
    authorization:
      credentials_file: tribune.token
    static_configs:
      - targets: ["10.0.0.11:8501", "10.0.0.12:8501", "10.0.0.13:8501"]
