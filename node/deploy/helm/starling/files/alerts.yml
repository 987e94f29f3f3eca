groups:
  - name: starling
    rules:
      - alert: StarlingNoTargets
        expr: absent(up{job=~"starling.*"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Service discovery has found no Starling node."

      - alert: StarlingNodeDown
        expr: up{job=~"starling.*"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer scrapes."

      - alert: StarlingSegmentsUnavailable
        expr: max by (job) (starling_segments_without_primary) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Some keys of {{ $labels.job }} are not served. Run `starling status`."

      - alert: StarlingUnderReplicated
        expr: max by (job) (starling_segments_under_replicated) > 0
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "Missing copies in {{ $labels.job }} are not being replaced. Restart or add a node."

      - alert: StarlingTooFewZones
        expr: max by (job) (starling_segments_in_too_few_zones) > 0
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "Segments of {{ $labels.job }} have no copy in some zone. Add room there."

      - alert: StarlingBackupsLag
        expr: avg_over_time((sum by (job) (starling_backups_out_of_sync) > bool 0)[10m:1m]) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Backups in {{ $labels.job }} cannot keep up with the writes. Check their links and disks."

      - alert: StarlingPartitioned
        expr: min by (job) (starling_nodes_present) < count by (job) (starling_nodes_present)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Some running nodes of {{ $labels.job }} do not see each other."

      - alert: StarlingRequestsRefused
        expr: |
          rate(starling_requests_refused_total[5m])
            / (rate(starling_commands_read_total[5m]) + rate(starling_commands_write_total[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses more than 1% of requests."

      - alert: StarlingUnknownOutcomes
        expr: |
          rate(starling_commands_unknown_total[5m])
            / (rate(starling_commands_read_total[5m]) + rate(starling_commands_write_total[5m])) > 0.01
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "More than 1% of commands on {{ $labels.instance }} end with UNKNOWN."

      - alert: StarlingHighLatency
        expr: histogram_quantile(0.99, rate(starling_command_latency_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 latency of {{ $labels.instance }} is above 100 ms."

      - alert: StarlingDiskFilling
        expr: starling_utilisation{resource="disk"} > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is over 90% full."

      - alert: StarlingMemoryFilling
        expr: |
          starling_utilisation{resource="memory"} > 0.9
            unless on (job) rate(starling_keys_evicted_total[1h]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses over 90% of its memory, and no keys are being evicted."

      - alert: StarlingFullSoon
        expr: starling_full_in_seconds < 6 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.resource }} of {{ $labels.instance }} is full in about {{ $value | humanizeDuration }}."

      - alert: StarlingNodeAiling
        expr: starling_ailing > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has given up its primary roles; the cause is its {{ $labels.cause }}."

      - alert: StarlingClockWrong
        expr: starling_clock_offset_seconds != 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value }} s off; starling status shows which time the node uses."

      - alert: StarlingNodeAtRisk
        expr: starling_failure_risk > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is predicted to fail within a day."

      - alert: StarlingSegmentAtRisk
        expr: starling_segment_risk > 0.5
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "Segment {{ $labels.segment }} has unusual demand, latency or errors."

      - alert: StarlingNeedsMoreNodes
        expr: max by (job) (starling_nodes_wanted{seconds=~"0|3600"}) > max by (job) (starling_nodes_present)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} needs more nodes now or within an hour."

      - alert: StarlingCertificateExpiring
        expr: starling_tls_certificate_expiry_seconds - time() < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.port }} certificate of {{ $labels.instance }} expires within 14 days."

      - alert: StarlingBackupOld
        # A cluster that was never backed up reports +Inf.
        expr: min by (job) (starling_backup_age_seconds) > 26 * 3600 < +Inf
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The newest backup of {{ $labels.job }} is {{ $value | humanizeDuration }} old."
