# Scrapes a Starling cluster. See docs/operate/monitoring.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # One job per cluster. The rules expect its name to start with "starling".
  - job_name: starling
    http_sd_configs:
      # Any node's admin port. In production, use a name that resolves to every live node.
      - url: http://127.0.0.1:9379/api/targets
        refresh_interval: 15s
    relabel_configs:
      - source_labels: [__meta_starling_zone]
        target_label: zone
