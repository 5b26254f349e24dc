# Prometheus for a cluster with certificates; see docs/operate/monitoring.md. Put your hosts in place of a, b and c.
# The directory secrets beside this file holds the bundle of "bin/secrets user prometheus", and zookeeper-authority.pem
# from the bundle of any host. Rules and dashboard need the names of the jobs, and the label cluster.
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: rondo-jobmaster
    scheme: https
    tls_config: {ca_file: secrets/authority.pem, cert_file: secrets/client.pem, key_file: secrets/client.pem}
    static_configs:
      - targets: ["a:7400", "b:7400", "c:7400"]
        labels: {cluster: rondo}

  - job_name: rondo-storage
    scheme: https
    tls_config: {ca_file: secrets/authority.pem, cert_file: secrets/client.pem, key_file: secrets/client.pem}
    static_configs:
      - targets: ["a:7410", "b:7410", "c:7410"]
        labels: {cluster: rondo}

  - job_name: rondo-worker
    scheme: https
    tls_config: {ca_file: secrets/authority.pem, cert_file: secrets/client.pem, key_file: secrets/client.pem}
    static_configs:
      - targets: ["a:7420", "b:7420", "c:7420"]
        labels: {cluster: rondo}

  - job_name: rondo-zookeeper
    scheme: https
    tls_config: {ca_file: secrets/zookeeper-authority.pem, cert_file: secrets/client.pem, key_file: secrets/client.pem}
    static_configs:
      - targets: ["a:7430", "b:7430", "c:7430"]
        labels: {cluster: rondo}

  - job_name: rondo-web
    scheme: https
    tls_config: {ca_file: secrets/authority.pem, cert_file: secrets/client.pem, key_file: secrets/client.pem}
    static_configs:
      - targets: ["a:7440"]
        labels: {cluster: rondo}
