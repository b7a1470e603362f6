# promtool test rules rules.test.yaml
rule_files: [rules.yaml]
tests:
  - name: fallbacks alert with and without the gate and the label group, unless they are brief
    interval: 1m
    input_series:
      - series: apiserver_watch_cache_consistent_read_total{instance="old", resource="jobs.batch", fallback="true"}
        values: 0+1x20
      - series: apiserver_watch_cache_consistent_read_total{instance="gated", group="batch", resource="jobs", fallback="skipped"}
        values: 0+1x20
      - series: apiserver_watch_cache_consistent_read_total{instance="healthy", resource="pods", fallback="false"}
        values: 0+100x20
      - series: apiserver_watch_cache_consistent_read_total{instance="brief", resource="pods", fallback="true"}
        values: 0+0x12 9+0x8
    alert_rule_test:
      - alertname: WatchCacheBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: { instance: old, resource: jobs.batch }
            exp_annotations: { summary: The cache of jobs.batch on old is over 3 s behind etcd. }
          - exp_labels: { instance: gated, group: batch, resource: jobs }
            exp_annotations: { summary: The cache of jobs on gated is over 3 s behind etcd. }

  - name: long waits alert, but short waits and rare reads of a future version do not
    interval: 1m
    input_series:
      - series: apiserver_watch_cache_read_wait_seconds_sum{instance="lagging", resource="pods"}
        values: 0+15x20
      - series: apiserver_watch_cache_read_wait_seconds_count{instance="lagging", resource="pods"}
        values: 0+10x20
      - series: apiserver_watch_cache_read_wait_seconds_sum{instance="healthy", resource="pods"}
        values: 0+1x20
      - series: apiserver_watch_cache_read_wait_seconds_count{instance="healthy", resource="pods"}
        values: 0+10x20
      - series: apiserver_watch_cache_read_wait_seconds_sum{instance="future", resource="pods"}
        values: 0+3x20
      - series: apiserver_watch_cache_read_wait_seconds_count{instance="future", resource="pods"}
        values: 0+1x20
    alert_rule_test:
      - alertname: WatchCacheReadsWait
        eval_time: 15m
        exp_alerts:
          - exp_labels: { instance: lagging, resource: pods }
            exp_annotations:
              summary: Reads of pods wait over 1 s. The cache lags, or a client asks for a future version.

  - name: the first failed consistency check alerts for half an hour
    interval: 1m
    input_series:
      - series: apiserver_storage_consistency_checks_total{instance="a", resource="pods", status="failure"}
        values: _x5 1+0x40
      - series: apiserver_storage_consistency_checks_total{instance="a", resource="pods", status="success"}
        values: 0+1x45
    alert_rule_test:
      - alertname: WatchCacheDiffersFromEtcd
        eval_time: 6m
        exp_alerts:
          - exp_labels: { instance: a, resource: pods, status: failure }
            exp_annotations: { summary: The cache of pods on a differs from etcd. }
      - alertname: WatchCacheDiffersFromEtcd
        eval_time: 40m

  - name: throttling alerts while it lasts
    interval: 1m
    input_series:
      - series: apiserver_flowcontrol_rejected_requests_total{priority_level="low", flow_schema="jobs", reason="queue-full"}
        values: 0+5x15 75+0x15
    alert_rule_test:
      - alertname: ApiRequestsThrottled
        eval_time: 15m
        exp_alerts:
          - exp_labels: { priority_level: low, flow_schema: jobs }
            exp_annotations: { summary: Requests in the flow schema jobs get 429. }
      - alertname: ApiRequestsThrottled
        eval_time: 25m
