# Tests of the alert rules: promtool test rules docs/metrics/prometheus-alerts-test.yaml
rule_files:
  - prometheus-alerts.yaml

evaluation_interval: 1m

tests:
  - name: a healthy cluster causes no alert
    interval: 1m
    input_series:
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 1x60
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="a"}
        values: 2x60
      - series: gossip_members{gossip_cluster="shop", status="alive", job="stock", instance="b"}
        values: 2x60
      - series: gossip_members{gossip_cluster="shop", status="dead", job="stock", instance="b"}
        values: 1x60
      - series: gossip_encryption{gossip_cluster="shop", status="on", job="cart", instance="a"}
        values: 1x60
      - series: gossip_encryption{gossip_cluster="shop", status="unprotected", job="cart", instance="a"}
        values: 0x60
      - series: gossip_encryption{gossip_cluster="shop", status="off", job="stock", instance="b"}
        values: 1x60
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x60
      - series: gossip_isolated{gossip_cluster="shop", job="stock", instance="b"}
        values: 0x60
      - series: gossip_advertised_address_unreachable{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x60
      - series: gossip_stalled{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x20 1 0x39
      - series: gossip_problems{gossip_cluster="shop", kind="calls_fail", job="cart", instance="a"}
        values: 0x60
      - series: gossip_problems{gossip_cluster="shop", kind="site_impaired", job="cart", instance="a"}
        values: 0x20 1 0x39
      # An outlier for 6 minutes, and later now and then.
      - series: gossip_outlier_instances{gossip_cluster="shop", gossip_service="stock", reason="failing", job="cart", instance="a"}
        values: 0x20 1x5 0x15 1 0 1 0 1 0 1 0 1 0x8
      # A single failure counts for 10 minutes.
      - series: gossip_unreachable_instances{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x20 1x10 0x30
      - series: gossip_refutations_total{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x20 1x40
      - series: gossip_rejected_total{gossip_cluster="shop", reason="foreign", job="cart", instance="a"}
        values: 0+1x60
      - series: gossip_rejected_total{gossip_cluster="shop", reason="cluster", job="cart", instance="a"}
        values: 0x20 1x40
      - series: gossip_internal_errors_total{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x60
      # A site is disconnected for a moment, and always for one node that is cut off.
      - series: gossip_site_state{gossip_cluster="shop", gossip_site="us", state="linked", job="cart", instance="a"}
        values: 1x20 0 1x39
      - series: gossip_site_state{gossip_cluster="shop", gossip_site="us", state="disconnected", job="cart", instance="a"}
        values: 0x20 1 0x39
      - series: gossip_site_state{gossip_cluster="shop", gossip_site="us", state="disconnected", job="stock", instance="b"}
        values: 1x60
      # A link node restarts, and a restart causes a failover.
      - series: gossip_site_links{gossip_cluster="shop", gossip_site="us", job="cart", instance="a"}
        values: 2x30 1x5 2x24
      - series: gossip_failover_share{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 0x20 0.2 0 0.2 0x37
      # A whole cluster with a link is removed.
      - series: gossip_site_links{gossip_cluster="old", gossip_site="us", job="cart", instance="d"}
        values: 2x10 stale
      # Another cluster with the same name.
      - series: gossip_members{gossip_cluster="shop", namespace="test", status="alive", job="cart", instance="c"}
        values: 1x60
      - series: gossip_isolated{gossip_cluster="shop", namespace="test", job="cart", instance="c"}
        values: 0x60
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 1h
        exp_samples: []

  - name: each problem causes its alert
    interval: 1m
    input_series:
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 1x10 0x20
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="stock", job="cart", instance="b"}
        values: 1x10 0x20
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="a"}
        values: 3x30
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="b"}
        values: 1x30
      - series: gossip_members{gossip_cluster="shop", status="suspect", job="cart", instance="b"}
        values: 1x30
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x30
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="b"}
        values: 0x30
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="c"}
        values: 1x30
      - series: gossip_advertised_address_unreachable{gossip_cluster="shop", job="cart", instance="a"}
        values: 1x30
      - series: gossip_stalled{gossip_cluster="shop", job="cart", instance="a"}
        values: 1x30
      - series: gossip_unreachable_instances{gossip_cluster="shop", job="cart", instance="a"}
        values: 1x30
      - series: gossip_refutations_total{gossip_cluster="shop", job="cart", instance="a"}
        values: 0+1x30
      - series: gossip_rejected_total{gossip_cluster="shop", reason="cluster", job="cart", instance="a"}
        values: 0+1x30
      - series: gossip_internal_errors_total{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x10 1x20
      - series: gossip_encryption{gossip_cluster="shop", status="unprotected", job="cart", instance="a"}
        values: 0x10 1x20
      # The reason changes, and another caller has a short break.
      - series: gossip_outlier_instances{gossip_cluster="shop", gossip_service="stock", reason="failing", job="cart", instance="a"}
        values: 0x5 1x15 0x8
      - series: gossip_outlier_instances{gossip_cluster="shop", gossip_service="stock", reason="slow", job="cart", instance="a"}
        values: 0x21 1x8
      - series: gossip_outlier_instances{gossip_cluster="shop", gossip_service="stock", reason="slow", job="cart", instance="b"}
        values: 0x5 1x20 0 1x2
    promql_expr_test:
      - expr: sum by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="GossipNoCallableInstance"}', value: 1 }
          - { labels: '{alertname="GossipInstanceEjectedOrOutlier"}', value: 1 }
          - { labels: '{alertname="GossipMembersMissing", instance="b"}', value: 1 }
          - { labels: '{alertname="GossipNodeIsolated", instance="c"}', value: 1 }
          - { labels: '{alertname="GossipNodeUnreached", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipNodeStalled", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipInstanceUnreachable", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipNodeUnprotected", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipNodeSlow", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipPacketsRejected", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipNodeFailed", instance="a"}', value: 1 }
    alert_rule_test:
      - alertname: GossipInstanceEjectedOrOutlier
        eval_time: 30m
        exp_alerts:
          - exp_labels:
              severity: warning
              gossip_cluster: shop
              gossip_service: stock
            exp_annotations:
              summary: An instance of stock fails or is slow
              description: "2 applications send it fewer calls. Their log and their cluster page name it. Fix or restart it."
      - alertname: GossipNoCallableInstance
        eval_time: 30m
        exp_alerts:
          - exp_labels:
              severity: critical
              gossip_cluster: shop
              gossip_service: stock
            exp_annotations:
              summary: stock has no callable instance
              description: "Calls to it fail in 2 applications, unless they go to another site. Look at its log. If you removed the service on purpose, restart its callers."

  - name: each kind in the list of problems causes one alert
    interval: 1m
    input_series:
      # With the scrape configuration of the guide, all applications have the same job.
      - series: gossip_calls_failing{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", job="spring", instance="a"}
        values: 0x9 1
      - series: gossip_calls_failing{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", job="spring", instance="b"}
        values: 0x9 1
      - series: gossip_calls_failing{gossip_cluster="shop", gossip_application="stock", gossip_service="tax", job="spring", instance="c"}
        values: 0x10
      - series: gossip_problems{gossip_cluster="shop", kind="site_impaired", job="cart", instance="a"}
        values: 0x8 1 1
      - series: gossip_problems{gossip_cluster="shop", kind="site_impaired", job="stock", instance="c"}
        values: 0x8 1 1
      - series: gossip_problems{gossip_cluster="shop", kind="tcp_blocked", job="cart", instance="a"}
        values: 1x10
      - series: gossip_problems{gossip_cluster="shop", kind="bridge_open", job="cart", instance="a"}
        values: 1x10
    promql_expr_test:
      - expr: sum by (alertname, kind) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="GossipCallsFail"}', value: 1 }
          - { labels: '{alertname="GossipProblem", kind="site_impaired"}', value: 1 }
          - { labels: '{alertname="GossipProblem", kind="tcp_blocked"}', value: 1 }
          - { labels: '{alertname="GossipProblem", kind="bridge_open"}', value: 1 }
    alert_rule_test:
      - alertname: GossipCallsFail
        eval_time: 10m
        exp_alerts:
          - exp_labels:
              severity: critical
              gossip_cluster: shop
              gossip_application: cart
              gossip_service: stock
            exp_annotations:
              summary: Most calls from cart to stock fail
              description: "Instances that report this: 2. If several services fail, any cluster page shows where the failures begin."

  - name: each problem with a site causes one alert for the cluster
    interval: 1m
    input_series:
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x30
      # The change from connecting to disconnected does not end the alert.
      - series: gossip_site_state{gossip_cluster="shop", gossip_site="us", state="connecting", job="cart", instance="a"}
        values: 0x24 1x4 0
      - series: gossip_site_state{gossip_cluster="shop", gossip_site="us", state="disconnected", job="cart", instance="a"}
        values: 0x29 1
      - series: gossip_site_state{gossip_cluster="shop", gossip_site="us", state="disconnected", job="cart", instance="b"}
        values: 0x29 1
      - series: gossip_site_links{gossip_cluster="shop", gossip_site="us", job="cart", instance="a"}
        values: 2x24 0x5
      - series: gossip_site_links{gossip_cluster="shop", gossip_site="ap", job="cart", instance="a"}
        values: 2x10 1x20
      - series: gossip_site_links{gossip_cluster="shop", gossip_site="af", job="cart", instance="a"}
        values: 2x10 0 0 stale
      - series: gossip_failover_share{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 0x20 0.5x10
      - series: gossip_failover_share{gossip_cluster="shop", gossip_service="stock", job="cart", instance="b"}
        values: 0x20 0.25x10
    promql_expr_test:
      - expr: sum by (alertname, gossip_site) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="GossipSiteDisconnected", gossip_site="us"}', value: 1 }
          - { labels: '{alertname="GossipLastLinkNode", gossip_site="ap"}', value: 1 }
          - { labels: '{alertname="GossipSiteGone", gossip_site="af"}', value: 1 }
          - { labels: '{alertname="GossipFailover"}', value: 1 }
    alert_rule_test:
      - alertname: GossipFailover
        eval_time: 30m
        exp_alerts:
          - exp_labels:
              severity: warning
              gossip_cluster: shop
              gossip_service: stock
            exp_annotations:
              summary: Calls to stock go to another site
              description: "Up to 50% of them leave this site. Look at its instances here, and at the load there."
