# A configuration for Prometheus that scrapes three servers with TLS and ACLs.
# Put alerts.yaml, the cluster's ca.pem and a file with the token beside it.
rule_files: [alerts.yaml]

scrape_configs:
  - job_name: tribune
    # With these times, the urgent alerts fire within a minute.
    scrape_interval: 10s
    scrape_timeout: 5s
    scheme: https
    tls_config:
      ca_file: ca.pem
      server_name: server.dc1.consul # Every server's certificate has this name.
    authorization:
      credentials_file: tribune.token
    static_configs:
      - targets: ["10.0.0.11:8501", "10.0.0.12:8501", "10.0.0.13:8501"]
