services:
  client:
    command:
      - -hcl=addresses { dns = "0.0.0.0", http = "0.0.0.0" }
    ports: ['127.0.0.1:8500:8500']
    volumes: ['../services:/services:ro']
