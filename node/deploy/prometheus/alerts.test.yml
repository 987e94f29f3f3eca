# Run with: promtool test rules alerts.test.yml
# An alert must wait for its duration, fire for the job "starling", and stay quiet for "starling-ok".
rule_files:
  - alerts.yml

tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="other"}', values: 0+0x90}
      - {series: 'up{job="starling"}', values: _x10 1+0x80}
    alert_rule_test:
      - {alertname: StarlingNodeDown, eval_time: 5m}
      - {alertname: StarlingNoTargets, eval_time: 4m}
      - {alertname: StarlingNoTargets, eval_time: 12m}
      - alertname: StarlingNoTargets
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Service discovery has found no Starling node."

  - interval: 1m
    input_series:
      - {series: 'up{job="starling",instance="a"}', values: 0+0x90}
      - {series: 'up{job="starling-ok",instance="a"}', values: 1+0x90}
    alert_rule_test:
      - {alertname: StarlingNodeDown, eval_time: 1m}
      - alertname: StarlingNodeDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a}
            exp_annotations:
              summary: "a does not answer scrapes."

  - interval: 1m
    input_series:
      - {series: 'starling_segments_without_primary{job="starling",instance="a"}', values: 1+0x90}
      - {series: 'starling_segments_without_primary{job="starling-ok",instance="a"}', values: 0+0x90}
    alert_rule_test:
      - {alertname: StarlingSegmentsUnavailable, eval_time: 0m}
      - alertname: StarlingSegmentsUnavailable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, job: starling}
            exp_annotations:
              summary: "Some keys of starling are not served. Run `starling status`."

  - interval: 1m
    input_series:
      - {series: 'starling_segments_under_replicated{job="starling",instance="a"}', values: 1+0x90}
      - {series: 'starling_segments_under_replicated{job="starling-ok",instance="a"}', values: 0+0x90}
    alert_rule_test:
      - {alertname: StarlingUnderReplicated, eval_time: 59m}
      - alertname: StarlingUnderReplicated
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling}
            exp_annotations:
              summary: "Missing copies in starling are not being replaced. Restart or add a node."

  - interval: 1m
    input_series:
      - {series: 'starling_backups_out_of_sync{job="starling",instance="a"}', values: 0+0x20 9+0x40}
      - {series: 'starling_backups_out_of_sync{job="starling-ok",instance="a"}', values: 0+0x20 85+0x2 0+0x40}
    alert_rule_test:
      - {alertname: StarlingBackupsLag, eval_time: 33m}
      - alertname: StarlingBackupsLag
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling}
            exp_annotations:
              summary: "Backups in starling cannot keep up with the writes. Check their links and disks."

  - interval: 1m
    input_series:
      - {series: 'starling_segments_in_too_few_zones{job="starling",instance="a"}', values: 1+0x90}
      - {series: 'starling_segments_in_too_few_zones{job="starling-ok",instance="a"}', values: 0+0x90}
    alert_rule_test:
      - {alertname: StarlingTooFewZones, eval_time: 59m}
      - alertname: StarlingTooFewZones
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling}
            exp_annotations:
              summary: "Segments of starling have no copy in some zone. Add room there."

  - interval: 1m
    input_series:
      - {series: 'starling_nodes_present{job="starling",instance="a"}', values: 1+0x90}
      - {series: 'starling_nodes_present{job="starling",instance="b"}', values: 2+0x90}
      - {series: 'starling_nodes_present{job="starling-ok",instance="a"}', values: 2+0x90}
      - {series: 'starling_nodes_present{job="starling-ok",instance="b"}', values: 2+0x90}
    alert_rule_test:
      - {alertname: StarlingPartitioned, eval_time: 4m}
      - alertname: StarlingPartitioned
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling}
            exp_annotations:
              summary: "Some running nodes of starling do not see each other."

  - interval: 1m
    input_series:
      - {series: 'starling_requests_refused_total{job="starling",instance="a"}', values: 0+11x90}
      - {series: 'starling_commands_read_total{job="starling",instance="a"}', values: 0+500x90}
      - {series: 'starling_commands_write_total{job="starling",instance="a"}', values: 0+500x90}
      - {series: 'starling_requests_refused_total{job="starling-ok",instance="a"}', values: 0+9x90}
      - {series: 'starling_commands_read_total{job="starling-ok",instance="a"}', values: 0+500x90}
      - {series: 'starling_commands_write_total{job="starling-ok",instance="a"}', values: 0+500x90}
    alert_rule_test:
      - {alertname: StarlingRequestsRefused, eval_time: 4m}
      - alertname: StarlingRequestsRefused
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: starling, instance: a}
            exp_annotations:
              summary: "a refuses more than 1% of requests."

  - interval: 1m
    input_series:
      - {series: 'starling_commands_unknown_total{job="starling",instance="a"}', values: 0+11x90}
      - {series: 'starling_commands_read_total{job="starling",instance="a"}', values: 0+500x90}
      - {series: 'starling_commands_write_total{job="starling",instance="a"}', values: 0+500x90}
      - {series: 'starling_commands_unknown_total{job="starling-ok",instance="a"}', values: 0+9x90}
      - {series: 'starling_commands_read_total{job="starling-ok",instance="a"}', values: 0+500x90}
      - {series: 'starling_commands_write_total{job="starling-ok",instance="a"}', values: 0+500x90}
    alert_rule_test:
      - {alertname: StarlingUnknownOutcomes, eval_time: 4m}
      - alertname: StarlingUnknownOutcomes
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a}
            exp_annotations:
              summary: "More than 1% of commands on a end with UNKNOWN."

  - interval: 1m
    input_series:
      - {series: 'starling_command_latency_seconds_bucket{job="starling",instance="a",le="0.065536"}', values: 0+950x90}
      - {series: 'starling_command_latency_seconds_bucket{job="starling",instance="a",le="0.131072"}', values: 0+1000x90}
      - {series: 'starling_command_latency_seconds_bucket{job="starling",instance="a",le="+Inf"}', values: 0+1000x90}
      - {series: 'starling_command_latency_seconds_bucket{job="starling-ok",instance="a",le="0.065536"}', values: 0+995x90}
      - {series: 'starling_command_latency_seconds_bucket{job="starling-ok",instance="a",le="0.131072"}', values: 0+1000x90}
      - {series: 'starling_command_latency_seconds_bucket{job="starling-ok",instance="a",le="+Inf"}', values: 0+1000x90}
    alert_rule_test:
      - {alertname: StarlingHighLatency, eval_time: 9m}
      - alertname: StarlingHighLatency
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a}
            exp_annotations:
              summary: "The p99 latency of a is above 100 ms."

  - interval: 1m
    input_series:
      - {series: 'starling_utilisation{job="starling",instance="a",resource="disk"}', values: 0.91+0x90}
      - {series: 'starling_utilisation{job="starling",instance="a",resource="cpu"}', values: 1+0x90}
      - {series: 'starling_utilisation{job="starling-ok",instance="a",resource="disk"}', values: 0.9+0x90}
      - {series: 'starling_utilisation{job="starling-ok",instance="a",resource="cpu"}', values: 1+0x90}
    alert_rule_test:
      - {alertname: StarlingDiskFilling, eval_time: 4m}
      - alertname: StarlingDiskFilling
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a, resource: disk}
            exp_annotations:
              summary: "The disk of a is over 90% full."

  - interval: 1m
    input_series:
      - {series: 'starling_utilisation{job="starling",instance="a",resource="memory"}', values: 0.91+0x90}
      - {series: 'starling_keys_evicted_total{job="starling",instance="a"}', values: 0+0x90}
      - {series: 'starling_utilisation{job="starling-ok",instance="a",resource="memory"}', values: 0.99+0x90}
      - {series: 'starling_keys_evicted_total{job="starling-ok",instance="a"}', values: 0+5x90}
    alert_rule_test:
      - {alertname: StarlingMemoryFilling, eval_time: 14m}
      - alertname: StarlingMemoryFilling
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a, resource: memory}
            exp_annotations:
              summary: "a uses over 90% of its memory, and no keys are being evicted."

  - interval: 1m
    input_series:
      - {series: 'starling_failure_risk{job="starling",instance="a"}', values: 0.6+0x90}
      - {series: 'starling_failure_risk{job="starling-ok",instance="a"}', values: 0.5+0x90}
    alert_rule_test:
      - {alertname: StarlingNodeAtRisk, eval_time: 4m}
      - alertname: StarlingNodeAtRisk
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a}
            exp_annotations:
              summary: "a is predicted to fail within a day."

  - interval: 1m
    input_series:
      - {series: 'starling_segment_risk{job="starling",instance="a",segment="7"}', values: 0.6+0x90}
      - {series: 'starling_segment_risk{job="starling-ok",instance="a",segment="7"}', values: 0.5+0x90}
    alert_rule_test:
      - {alertname: StarlingSegmentAtRisk, eval_time: 9m}
      - alertname: StarlingSegmentAtRisk
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: info, job: starling, instance: a, segment: 7}
            exp_annotations:
              summary: "Segment 7 has unusual demand, latency or errors."

  - interval: 1m
    input_series:
      - {series: 'starling_nodes_wanted{job="starling",instance="a",seconds="3600"}', values: 4+0x90}
      - {series: 'starling_nodes_wanted{job="starling",instance="a",seconds="86400"}', values: 9+0x90}
      - {series: 'starling_nodes_present{job="starling",instance="a"}', values: 3+0x90}
      - {series: 'starling_nodes_wanted{job="starling-ok",instance="a",seconds="3600"}', values: 3+0x90}
      - {series: 'starling_nodes_wanted{job="starling-ok",instance="a",seconds="86400"}', values: 9+0x90}
      - {series: 'starling_nodes_present{job="starling-ok",instance="a"}', values: 3+0x90}
    alert_rule_test:
      - {alertname: StarlingNeedsMoreNodes, eval_time: 14m}
      - alertname: StarlingNeedsMoreNodes
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling}
            exp_annotations:
              summary: "starling needs more nodes now or within an hour."

  - interval: 1m
    input_series:
      - {series: 'starling_tls_certificate_expiry_seconds{job="starling",instance="a",port="peer"}', values: 1123200+0x90}
      - {series: 'starling_tls_certificate_expiry_seconds{job="starling-ok",instance="a",port="peer"}', values: 1296000+0x90}
    alert_rule_test:
      - {alertname: StarlingCertificateExpiring, eval_time: 4m}
      - alertname: StarlingCertificateExpiring
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a, port: peer}
            exp_annotations:
              summary: "The peer certificate of a expires within 14 days."

  - interval: 1m
    input_series:
      - {series: 'starling_full_in_seconds{job="starling",instance="a",resource="memory"}', values: 11760-60x90}
      - {series: 'starling_full_in_seconds{job="starling-ok",instance="a",resource="disk"}', values: 86400-60x90}
      - {series: 'starling_full_in_seconds{job="starling-ok",instance="a",resource="memory"}', values: 900-60x13 +Inf +Inf +Inf}
    alert_rule_test:
      - {alertname: StarlingFullSoon, eval_time: 14m}
      - alertname: StarlingFullSoon
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a, resource: memory}
            exp_annotations:
              summary: "The memory of a is full in about 3h 0m 0s."

  - interval: 1m
    input_series:
      - {series: 'starling_ailing{job="starling",instance="a",cause="disk"}', values: 1+0x90}
      - {series: 'starling_ailing{job="starling",instance="a",cause="link"}', values: 0+0x90}
      - {series: 'starling_clock_offset_seconds{job="starling",instance="a"}', values: -3+0x90}
      - {series: 'starling_clock_offset_seconds{job="starling-ok",instance="a"}', values: 0+0x90}
    alert_rule_test:
      - alertname: StarlingNodeAiling
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a, cause: disk}
            exp_annotations:
              summary: "a has given up its primary roles; the cause is its disk."
      - alertname: StarlingClockWrong
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling, instance: a}
            exp_annotations:
              summary: "The clock of a is -3 s off; starling status shows which time the node uses."

  - interval: 1m
    input_series:
      - {series: 'starling_backup_age_seconds{job="starling",instance="a"}', values: 97200+0x10}
      - {series: 'starling_backup_age_seconds{job="starling-ok",instance="a"}', values: 86400+60x10}
      - {series: 'starling_backup_age_seconds{job="starling-cache",instance="a"}', values: +Inf +Inf +Inf +Inf +Inf +Inf +Inf}
    alert_rule_test:
      - alertname: StarlingBackupOld
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: starling}
            exp_annotations:
              summary: "The newest backup of starling is 1d 3h 0m 0s old."
