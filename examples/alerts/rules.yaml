# Prometheus alerts for kube-apiserver. Scrape each replica, because a load balancer mixes their counters.
# The first three rules use alpha metrics. Their label `group` exists from Kubernetes 1.34, and they also work without it.
groups:
  - name: kube-apiserver-cache
    rules:
      # From 1.31. With the gate ConsistentListFromCacheSkipTimeoutFallback, "skipped" replaces "true".
      - alert: WatchCacheBehind
        expr: sum by (instance, group, resource) (rate(apiserver_watch_cache_consistent_read_total{fallback=~"true|skipped"}[5m])) > 0
        for: 10m
        annotations:
          summary: The cache of {{ $labels.resource }} on {{ $labels.instance }} is over 3 s behind etcd.

      # From 1.30. One read of a future version would raise a quantile, so this rule needs at least ten waits.
      - alert: WatchCacheReadsWait
        expr: |
          sum by (instance, group, resource) (rate(apiserver_watch_cache_read_wait_seconds_sum[5m]))
            / sum by (instance, group, resource) (rate(apiserver_watch_cache_read_wait_seconds_count[5m])) > 1
          and sum by (instance, group, resource) (increase(apiserver_watch_cache_read_wait_seconds_count[5m])) >= 10
        for: 10m
        annotations:
          summary: Reads of {{ $labels.resource }} wait over 1 s. The cache lags, or a client asks for a future version.

      # From 1.34. The series appears with its first failure, which increase() would miss.
      - alert: WatchCacheDiffersFromEtcd
        expr: |
          apiserver_storage_consistency_checks_total{status="failure"} > 0
          unless apiserver_storage_consistency_checks_total == apiserver_storage_consistency_checks_total offset 30m
        annotations:
          summary: The cache of {{ $labels.resource }} on {{ $labels.instance }} differs from etcd.

      - alert: ApiRequestsThrottled
        expr: sum by (priority_level, flow_schema) (rate(apiserver_flowcontrol_rejected_requests_total[5m])) > 0
        for: 10m
        annotations:
          summary: Requests in the flow schema {{ $labels.flow_schema }} get 429.
