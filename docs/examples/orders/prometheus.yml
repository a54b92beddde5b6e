# Prometheus asks Nesoi for the instances, and labels their metrics with the names of their hosts.
global:
  scrape_interval: 1s
scrape_configs:
  - job_name: orders
    http_sd_configs:
      - url: http://127.0.0.1:6560/discovery/prometheus?service=orders
        refresh_interval: 1s
        authorization: {type: Bearer, credentials_file: prometheus.token}
    relabel_configs:
      - {source_labels: [__meta_nesoi_host], target_label: host}
