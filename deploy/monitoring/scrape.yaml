# A configuration for Prometheus that scrapes all agents, with TLS and ACLs.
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
      server_name: localhost # The certificates of all agents have this name.
    authorization:
      credentials_file: tribune.token
    # The agent on this machine names all agents.
    http_sd_configs:
      - url: http://127.0.0.1:8500/v1/catalog/prometheus/agents?stale
        authorization: { type: Bearer, credentials_file: tribune.token }
    # The servers are scraped even if that fails.
    static_configs:
      - targets: ["10.0.0.11:8501", "10.0.0.12:8501", "10.0.0.13:8501"]
