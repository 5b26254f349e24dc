# Prometheus for bin/minicluster on this machine. With --processes, add the addresses that it prints.
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: rondo-minicluster
    static_configs:
      - targets: ["127.0.0.1:7450"]
        labels: {cluster: rondo}
