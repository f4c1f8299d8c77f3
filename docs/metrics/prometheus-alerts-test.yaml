# Tests of the alert rules: promtool test rules docs/metrics/prometheus-alerts-test.yaml
rule_files:
  - prometheus-alerts.yaml

evaluation_interval: 15s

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
      - series: gossip_problems{gossip_cluster="shop", kind="last_resort", job="cart", instance="a"}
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
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="a"}
        values: 1001x60
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="stock", instance="b"}
        values: 1002x60
      # Another cluster with the same name.
      - series: gossip_start_time_seconds{gossip_cluster="shop", namespace="test", job="cart", instance="c"}
        values: 1003x60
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
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="a"}
        values: 1001x30
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="b"}
        values: 1002x30
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="c"}
        values: 1003x30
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
      - series: gossip_client_list_age_seconds{gossip_cluster="shop", job="edge", instance="d"}
        values: 0x25 0+60x5
      - series: gossip_client_list_age_seconds{gossip_cluster="shop", job="edge", instance="e"}
        values: 0x29 60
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
          - { labels: '{alertname="GossipInstanceOutlier"}', value: 1 }
          - { labels: '{alertname="GossipMembersMissing", instance="b"}', value: 1 }
          - { labels: '{alertname="GossipNodeIsolated", instance="c"}', value: 1 }
          - { labels: '{alertname="GossipNodeUnreached", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipClientListOld", instance="d"}', value: 1 }
          - { labels: '{alertname="GossipNodeStalled", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipInstanceUnreachable", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipNodeUnprotected", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipNodeSlow", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipPacketsRejected", instance="a"}', value: 1 }
          - { labels: '{alertname="GossipNodeFailed", instance="a"}', value: 1 }
    alert_rule_test:
      - alertname: GossipInstanceOutlier
        eval_time: 30m
        exp_alerts:
          - exp_labels:
              severity: warning
              gossip_cluster: shop
              gossip_service: stock
            exp_annotations:
              summary: An instance of stock fails or is slow
              description: "Callers send it fewer calls. Their log and their cluster page name it. Fix or restart it."

  - name: the diagnosis causes one alert for the cluster, after two minutes
    interval: 1m
    input_series:
      - series: gossip_diagnosis{gossip_cluster="shop", kind="none", job="cart", instance="a"}
        values: 0x40
      - series: gossip_diagnosis{gossip_cluster="shop", kind="start_fails", gossip_service="stock", job="cart", instance="a"}
        values: 1x5 0
      - series: gossip_diagnosis{gossip_cluster="shop", kind="start_fails", gossip_service="stock", job="cart", instance="b"}
        values: 1x5 0
      # An instance crashes, and is replaced at once.
      - series: gossip_diagnosis{gossip_cluster="shop", kind="instances_lost", gossip_service="cart", job="cart", instance="a"}
        values: 0 1 1 0
      # The last instance of tax crashes, and a new one starts after half an hour.
      - series: gossip_diagnosis{gossip_cluster="shop", kind="no_instance", gossip_service="tax", job="cart", instance="a"}
        values: 0x9 1x5 0
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="tax", job="cart", instance="a"}
        values: 1x9 0x25 1x5
      # This service was stopped on purpose.
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="billing", job="cart", instance="a"}
        values: 0x40
    alert_rule_test:
      - { alertname: GossipDiagnosis, eval_time: 1m, exp_alerts: [] }
      - alertname: GossipDiagnosis
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, gossip_cluster: shop, gossip_service: stock, kind: start_fails }
            exp_annotations:
              summary: stock fails to start or to become ready
              description: The page of any member of the cluster shop has the details. If you removed a crashed service on purpose, restart its callers.
      - { alertname: GossipDiagnosis, eval_time: 8m, exp_alerts: [] }
      - alertname: GossipDiagnosis
        eval_time: 30m
        exp_alerts:
          - exp_labels: { severity: critical, gossip_cluster: shop, gossip_service: tax, kind: no_instance }
            exp_annotations:
              summary: tax has no healthy instance
              description: The page of any member of the cluster shop has the details. If you removed a crashed service on purpose, restart its callers.
      - { alertname: GossipDiagnosis, eval_time: 38m, exp_alerts: [] }

  - name: each kind in the list of problems causes one alert
    interval: 1m
    input_series:
      - series: gossip_problems{gossip_cluster="shop", kind="last_resort", job="cart", instance="a"}
        values: 0x7 1 1 1
      - series: gossip_problems{gossip_cluster="shop", kind="last_resort", job="stock", instance="c"}
        values: 0x7 1 1 1
      - series: gossip_problems{gossip_cluster="shop", kind="tcp_blocked", job="cart", instance="a"}
        values: 1x10
      - series: gossip_problems{gossip_cluster="shop", kind="bridge_open", job="cart", instance="a"}
        values: 1x10
    promql_expr_test:
      - expr: sum by (alertname, kind) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="GossipProblem", kind="last_resort"}', value: 1 }
          - { labels: '{alertname="GossipProblem", kind="tcp_blocked"}', value: 1 }
          - { labels: '{alertname="GossipProblem", kind="bridge_open"}', value: 1 }

  # The outage begins at 10m. The alert fires in each evaluation from 13m15s to 60m.
  - name: behind a circuit breaker that admits three calls a minute, the critical alert fires and stays
    interval: 1m
    input_series:
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="a"}
        values: 0+6000x10 60000x49
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="a"}
        values: 0x10 50+3x49
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 1h
        exp_samples:
          - { labels: '{alertname="GossipCallsFail"}', value: 188 }
    alert_rule_test:
      - alertname: GossipCallsFail
        eval_time: 14m
        exp_alerts:
          - exp_labels:
              severity: critical
              gossip_cluster: shop
              gossip_application: cart
              gossip_service: stock
            exp_annotations:
              summary: Most calls from cart to stock fail
              description: "100% have failed in the last 3 minutes. If several services fail, any cluster page lists each before its callers."

  # Ten pods each call every 10 seconds, and each call fails with a probability of 10 %.
  - name: a steady minority of failures is a lasting warning, and never critical
    interval: 1m
    input_series:
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="a"}
        values: 0 0 2 3 5 6 7 7 7 7 8 8 9 10 10 10 11 12 12 13 13 16 17 17 18 18 20 20 20 21 22 23 23 23 24 24 24 25 25 25 27 27 28 29 31 31 31 33 34 34 34 35 35 35 37 39 40 40 40 41 41
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="a"}
        values: 0 6 10 15 19 24 29 35 41 47 52 58 63 68 74 80 85 90 96 101 107 110 115 121 126 132 136 142 148 153 158 163 169 175 180 186 192 197 203 209 213 219 224 229 233 239 245 249 254 260 266 271 277 283 287 291 296 302 308 313 319
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="b"}
        values: 0 1 1 3 3 4 4 4 6 6 6 6 7 8 8 8 8 8 10 10 10 10 10 10 11 11 12 12 12 13 13 13 13 13 14 15 15 16 16 16 16 17 17 17 17 17 19 20 21 21 21 22 22 24 26 29 29 30 31 31 31
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="b"}
        values: 0 5 11 15 21 26 32 38 42 48 54 60 65 70 76 82 88 94 98 104 110 116 122 128 133 139 144 150 156 161 167 173 179 185 190 195 201 206 212 218 224 229 235 241 247 253 257 262 267 273 279 284 290 294 298 301 307 312 317 323 329
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="c"}
        values: 0 2 3 4 7 7 7 7 7 8 9 9 10 10 10 10 10 10 12 14 15 15 15 15 16 17 17 17 17 17 17 17 17 18 18 18 19 20 21 21 21 22 22 22 22 23 23 23 23 23 23 24 24 25 25 28 29 30 32 33 33
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="c"}
        values: 0 4 9 14 17 23 29 35 41 46 51 57 62 68 74 80 86 92 96 100 105 111 117 123 128 133 139 145 151 157 163 169 175 180 186 192 197 202 207 213 219 224 230 236 242 247 253 259 265 271 277 282 288 293 299 302 307 312 316 321 327
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="d"}
        values: 0 0 0 1 1 1 2 2 2 2 3 3 4 7 7 7 7 8 8 9 10 11 11 11 12 13 14 15 15 15 15 15 15 16 16 16 16 16 16 16 18 18 19 19 20 21 21 21 21 22 22 22 24 25 26 26 27 28 28 28 28
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="d"}
        values: 0 6 12 17 23 29 34 40 46 52 57 63 68 71 77 83 89 94 100 105 110 115 121 127 132 137 142 147 153 159 165 171 177 182 188 194 200 206 212 218 222 228 233 239 244 249 255 261 267 272 278 284 288 293 298 304 309 314 320 326 332
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="e"}
        values: 0 0 0 1 1 2 2 4 5 6 6 7 8 9 9 10 11 13 15 15 16 17 18 18 18 18 19 19 20 21 22 22 22 23 23 23 25 25 26 27 27 29 32 34 34 35 36 37 37 37 38 38 38 39 39 40 40 41 41 42 42
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="e"}
        values: 0 6 12 17 23 28 34 38 43 48 54 59 64 69 75 80 85 89 93 99 104 109 114 120 126 132 137 143 148 153 158 164 170 175 181 187 191 197 202 207 213 217 220 224 230 235 240 245 251 257 262 268 274 279 285 290 296 301 307 312 318
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="f"}
        values: 0 0 1 1 4 4 4 5 5 7 7 10 11 11 14 14 15 15 15 15 16 16 17 18 19 19 21 21 21 21 22 22 24 25 25 26 26 27 27 27 28 29 29 29 29 29 29 29 29 29 30 30 31 31 31 31 31 32 32 33 35
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="f"}
        values: 0 6 11 17 20 26 32 37 43 47 53 56 61 67 70 76 81 87 93 99 104 110 115 120 125 131 135 141 147 153 158 164 168 173 179 184 190 195 201 207 212 217 223 229 235 241 247 253 259 265 270 276 281 287 293 299 305 310 316 321 325
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="g"}
        values: 0 0 0 0 2 4 4 5 5 6 8 9 9 11 12 12 13 13 13 13 14 14 14 14 16 16 16 17 18 19 19 20 21 21 21 21 22 23 23 24 24 24 24 24 25 25 26 27 29 32 32 32 32 33 33 34 34 36 37 37 39
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="g"}
        values: 0 6 12 18 22 26 32 37 43 48 52 57 63 67 72 78 83 89 95 101 106 112 118 124 128 134 140 145 150 155 161 166 171 177 183 189 194 199 205 210 216 222 228 234 239 245 250 255 259 262 268 274 280 285 291 296 302 306 311 317 321
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="h"}
        values: 0 2 2 4 6 8 8 9 10 11 12 13 15 17 17 18 18 18 19 20 20 20 20 22 22 22 25 26 27 28 28 28 29 29 29 29 30 31 32 34 34 35 35 37 37 37 37 39 39 40 42 42 42 43 43 44 44 45 46 46 46
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="h"}
        values: 0 4 10 14 18 22 28 33 38 43 48 53 57 61 67 72 78 84 89 94 100 106 112 116 122 128 131 136 141 146 152 158 163 169 175 181 186 191 196 200 206 211 217 221 227 233 239 243 249 254 258 264 270 275 281 286 292 297 302 308 314
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="i"}
        values: 0 0 0 0 1 1 5 6 6 6 7 11 11 11 12 12 12 13 13 13 14 14 14 16 17 17 17 18 19 19 20 20 20 21 21 21 21 22 22 23 25 25 26 26 27 27 28 29 31 34 35 37 38 39 39 39 40 40 40 40 40
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="i"}
        values: 0 6 12 18 23 29 31 36 42 48 53 55 61 67 72 78 84 89 95 101 106 112 118 122 127 133 139 144 149 155 160 166 172 177 183 189 195 200 206 211 215 221 226 232 237 243 248 253 257 260 265 269 274 279 285 291 296 302 308 314 320
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="j"}
        values: 0 1 3 3 4 4 5 6 6 6 8 9 9 10 10 11 11 11 12 12 12 13 14 15 16 16 17 18 18 20 20 20 20 21 21 21 23 24 24 26 27 28 28 29 29 29 29 30 32 32 33 35 35 36 36 36 36 37 37 38 38
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="j"}
        values: 0 5 9 15 20 26 31 36 42 48 52 57 63 68 74 79 85 91 96 102 108 113 118 123 128 134 139 144 150 154 160 166 172 177 183 189 193 198 204 208 213 218 224 229 235 241 247 252 256 262 267 271 277 282 288 294 300 305 311 316 322
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 1h
        exp_samples:
          - { labels: '{alertname="GossipSomeCallsFail"}', value: 197 }

  - name: one failing pod among busier ones is only a warning
    interval: 1m
    input_series:
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="a"}
        values: 0+10x30
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="b"}
        values: 0+90x30
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[30m]))
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="GossipSomeCallsFail"}', value: 77 }

  - name: usual errors, client errors, a burst, a restart and a few rare calls cause no alert
    interval: 1m
    input_series:
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="success", instance="a"}
        values: 0+98x30 0+98x29
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", outcome="error", instance="a"}
        values: 0+2x30 0+2x29
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="search", outcome="client_error", instance="a"}
        values: 0+100x60
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="search", outcome="error", instance="a"}
        values: 0x60
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="tax", outcome="success", instance="a"}
        values: 0+100x20 2000+100x39
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="tax", outcome="error", instance="a"}
        values: 0x20 100x39
      - series: gossip_calls_total{gossip_cluster="shop", gossip_application="cart", gossip_service="reports", outcome="error", instance="a"}
        values: 0x20 2x39
    promql_expr_test:
      - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 1h
        exp_samples: []

  - name: an instance that does not answer is named with its caller
    interval: 1m
    input_series:
      - series: gossip_unresponsive_instances{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", address="10.0.0.9:8443", kind="handshake", instance="a"}
        values: 1x5 0x5
    alert_rule_test:
      - eval_time: 2m
        alertname: GossipInstanceUnresponsive
        exp_alerts:
          - exp_labels: {severity: warning, gossip_cluster: shop, gossip_application: cart, gossip_service: stock, address: "10.0.0.9:8443", kind: handshake, instance: a}
            exp_annotations:
              summary: "cart at a fails the TLS handshake with stock at 10.0.0.9:8443"
              description: "The caller passes over that instance if others can take its calls. Look up instance_unreachable in docs/reference/monitoring.md."
      - eval_time: 8m
        alertname: GossipInstanceUnresponsive
        exp_alerts: []

  # The outage begins at 1m06s, so that it passes the threshold just after a scrape.
  - name: a called service without an instance is critical within two minutes, until it is back
    interval: 15s
    input_series:
      - series: gossip_outage_seconds{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: _x6 24+15x34 0x12
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 2x4 0x35 1x12
      # The instances have crashed, which causes no second alert.
      - series: gossip_diagnosis{gossip_cluster="shop", gossip_service="stock", kind="no_instance", job="cart", instance="a"}
        values: _x6 1x34 0x12
    alert_rule_test:
      - alertname: GossipServiceDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: critical, gossip_cluster: shop, gossip_service: stock }
            exp_annotations:
              summary: Calls to stock keep finding no instance that answers
              description: The page of any member of the cluster shop says what has happened to its instances. If it was stopped, look at the log of its successor.
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="GossipServiceDown"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m30s
        exp_samples: []

  - name: the alert outlasts a pause between calls, and ends ten minutes after the last one
    interval: 15s
    input_series:
      - series: gossip_outage_seconds{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 0+15x8 0x12 stale
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 0x60
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="GossipServiceDown"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples: []

  # It is down for 45 seconds of each minute, and its outages add up from the second crash on.
  - name: an only instance that keeps crashing is critical, also between its restarts
    interval: 15s
    input_series:
      - series: gossip_outage_seconds{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 0 15 30 0 45 60 75 90 90 105 120 135 135 150 165 180 180 195 210 225 225
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0
    promql_expr_test:
      - expr: sum by (alertname, severity) (count_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="GossipServiceDown", severity="critical"}', value: 14 } # each evaluation from 1m45s on

  # The instance is down for a minute, and then needs 15 seconds to start. The second caller pushes its metrics once a minute.
  - name: a rollout of a single instance, an unknown name and a stopped service that nobody calls cause no alert
    interval: 15s
    input_series:
      - series: gossip_outage_seconds{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: _x4 0+15x5 0x12 stale
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 1x3 0x5 1x110
      - series: gossip_outage_seconds{gossip_cluster="shop", gossip_service="stock", job="cart", instance="b"}
        values: _x8 60
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="junk", job="cart", instance="a"}
        values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="billing", job="cart", instance="a"}
        values: 1x3 0x116
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []

  - name: the summary says what has happened to the instances
    interval: 15s
    input_series:
      - series: gossip_diagnosis{gossip_cluster="shop", kind="instances_lost", reason="unhealthy", gossip_service="cart", job="cart", instance="a"}
        values: 1x12
      - series: gossip_diagnosis{gossip_cluster="shop", kind="instances_lost", reason="no_reply", gossip_service="orders", job="cart", instance="a"}
        values: 1x12
      - series: gossip_diagnosis{gossip_cluster="shop", kind="instances_lost", reason="crashed", gossip_service="stock", job="cart", instance="a"}
        values: 1x12
      - series: gossip_diagnosis{gossip_cluster="shop", kind="instances_lost", reason="crash_loop", gossip_service="tax", job="cart", instance="a"}
        values: 1x12
    alert_rule_test:
      - alertname: GossipDiagnosis
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, gossip_cluster: shop, gossip_service: cart, kind: instances_lost, reason: unhealthy }
            exp_annotations:
              summary: cart has an instance whose health check fails
              description: &details The page of any member of the cluster shop has the details. If you removed a crashed service on purpose, restart its callers.
          - exp_labels: { severity: warning, gossip_cluster: shop, gossip_service: orders, kind: instances_lost, reason: no_reply }
            exp_annotations:
              summary: orders has an instance that does not reply
              description: *details
          - exp_labels: { severity: warning, gossip_cluster: shop, gossip_service: stock, kind: instances_lost, reason: crashed }
            exp_annotations:
              summary: stock has an instance that has crashed and was not replaced
              description: *details
          - exp_labels: { severity: warning, gossip_cluster: shop, gossip_service: tax, kind: instances_lost, reason: crash_loop }
            exp_annotations:
              summary: tax keeps crashing
              description: *details

  - name: a problem names its service or application, and a cut link is told once
    interval: 15s
    input_series:
      - series: gossip_problems{gossip_cluster="shop", gossip_application="cart", kind="last_resort", job="cart", instance="a"}
        values: 1x12
      - series: gossip_service_problems{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", kind="last_resort", job="cart", instance="a"}
        values: _ 1x11
      - series: gossip_problems{gossip_cluster="shop", gossip_application="cart", kind="calls_slow", job="cart", instance="a"}
        values: 1x12
      - series: gossip_service_problems{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", kind="calls_slow", job="cart", instance="a"}
        values: _ 1x11
      - series: gossip_problems{gossip_cluster="shop", gossip_application="cart", kind="not_joined", job="cart", instance="a"}
        values: 1x12
      - series: gossip_problems{gossip_cluster="shop", gossip_application="cart", kind="udp_blocked", job="cart", instance="a"}
        values: 1x12
      - series: gossip_problems{gossip_cluster="shop", gossip_application="cart", kind="instance_unreachable", job="cart", instance="a"}
        values: 1x12
      - series: gossip_unresponsive_instances{gossip_cluster="shop", gossip_application="cart", gossip_service="stock", address="10.0.0.9:8080", kind="connection", job="cart", instance="a"}
        values: _ 1x11
    alert_rule_test:
      - alertname: GossipProblem
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, gossip_cluster: shop, kind: last_resort, gossip_service: stock }
            exp_annotations:
              summary: No instance of stock is confirmed to be running
              description: &more The cluster page and the health details of the applications that report it say more. Look up the kind in docs/reference/monitoring.md.
          - exp_labels: { severity: warning, gossip_cluster: shop, kind: calls_slow, gossip_service: stock }
            exp_annotations:
              summary: Calls to stock have the problem calls_slow
              description: *more
          - exp_labels: { severity: warning, gossip_cluster: shop, kind: not_joined, gossip_application: cart }
            exp_annotations:
              summary: cart has the problem not_joined
              description: *more
          - exp_labels: { severity: warning, gossip_cluster: shop, kind: udp_blocked }
            exp_annotations:
              summary: The cluster shop has the problem udp_blocked
              description: *more

  - name: an instance that is scraped twice is one member
    interval: 15s
    input_series:
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="a"}
        values: 1001x120
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x120
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="a"}
        values: 2x120
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="pods", instance="10.0.0.1:8080"}
        values: 1001x120
      - series: gossip_isolated{gossip_cluster="shop", job="pods", instance="10.0.0.1:8080"}
        values: 0x120
      - series: gossip_members{gossip_cluster="shop", status="alive", job="pods", instance="10.0.0.1:8080"}
        values: 2x120
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="b"}
        values: 1002x120
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="b"}
        values: 0x120
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="b"}
        values: 2x120
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []

  # No series gets a staleness marker. The node e replaces d, and then one node stops each minute.
  - name: pushed metrics of a rollout and a slow scale-in cause no alert
    interval: 1m
    input_series:
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="a"}
        values: 1001x30
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x30
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="a"}
        values: 4 4 4 4 4 5 4 4 4 4 3 2 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="b"}
        values: 1002x11
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="b"}
        values: 0x11
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="b"}
        values: 4 4 4 4 4 5 4 4 4 4 3 2
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="c"}
        values: 1003x10
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="c"}
        values: 0x10
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="c"}
        values: 4 4 4 4 4 5 4 4 4 4 3
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="d"}
        values: 1004x5
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="d"}
        values: 0x5
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="d"}
        values: 4 4 4 4 4 5
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="e"}
        values: _x5 1005x4
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="e"}
        values: _x5 0x4
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="e"}
        values: _x5 5 4 4 4 4
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []

  - name: both halves of a split cluster are named
    interval: 15s
    input_series:
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="a"}
        values: 1001x40
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x40
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="a"}
        values: 2x19 1x20
      - series: gossip_start_time_seconds{gossip_cluster="shop", job="cart", instance="b"}
        values: 1002x40
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="b"}
        values: 0x40
      - series: gossip_members{gossip_cluster="shop", status="alive", job="cart", instance="b"}
        values: 2x19 1x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m30s
        exp_samples:
          - { labels: '{alertname="GossipMembersMissing"}', value: 2 }

  - name: the last pushed sample of a killed process causes no alert
    interval: 1m
    input_series:
      - series: gossip_problems{gossip_cluster="shop", kind="last_resort", job="cart", instance="a"}
        values: 0x5 1
      - series: gossip_problems{gossip_cluster="shop", kind="not_joined", job="cart", instance="a"}
        values: 0x5 1
      - series: gossip_service_problems{gossip_cluster="shop", kind="last_resort", gossip_service="stock", job="cart", instance="a"}
        values: 0x5 1
      - series: gossip_diagnosis{gossip_cluster="shop", kind="no_instance", gossip_service="stock", job="cart", instance="a"}
        values: 0x5 1
      - series: gossip_isolated{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x5 1
      - series: gossip_stalled{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x5 1
      - series: gossip_advertised_address_unreachable{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x5 1
      - series: gossip_encryption{gossip_cluster="shop", status="unprotected", job="cart", instance="a"}
        values: 0x5 1
      - series: gossip_unreachable_instances{gossip_cluster="shop", job="cart", instance="a"}
        values: 0x5 1x11
      - series: gossip_outlier_instances{gossip_cluster="shop", gossip_service="stock", reason="slow", job="cart", instance="a"}
        values: 0x5 1x5
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []

  - name: the alerts of a killed process that pushed its metrics end soon
    interval: 1m
    input_series:
      - series: gossip_outage_seconds{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 0+60x5
      - series: gossip_callable_instances{gossip_cluster="shop", gossip_service="stock", job="cart", instance="a"}
        values: 0x5
      - series: gossip_client_list_age_seconds{gossip_cluster="shop", job="cart", instance="a"}
        values: 0+60x5
      - series: gossip_unresponsive_instances{gossip_cluster="shop", gossip_service="stock", address="10.0.0.9:8080", kind="timeout", job="cart", instance="a"}
        values: 1x5
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="GossipServiceDown"}', value: 1 }
          - { labels: '{alertname="GossipClientListOld"}', value: 1 }
          - { labels: '{alertname="GossipInstanceUnresponsive"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m30s
        exp_samples: []

  - name: An outage names its caller, and ends when that caller can no longer be scraped
    interval: 15s
    input_series:
      - series: gossip_outage_seconds{gossip_cluster="shop", gossip_service="stock", caller="cart", job="cart", instance="a"}
        values: 0 60 75 90 stale
      - series: gossip_start_time_seconds{gossip_cluster="shop", gossip_application="cart", job="cart", instance="a"}
        values: 7x3 stale
      - series: up{job="cart", instance="a"}
        values: 1x3 0x60
    alert_rule_test:
      - eval_time: 10m
        alertname: GossipServiceDown
        exp_alerts: []
      - eval_time: 45s
        alertname: GossipServiceDown
        exp_alerts:
          - exp_labels: { severity: critical, gossip_cluster: shop, gossip_service: stock, caller: cart }
            exp_annotations:
              summary: Calls from cart to stock keep finding no instance that answers
              description: The log and the health details of cart say how the calls fail. Unless it is a client, so does the page of any member.
      - eval_time: 10m
        alertname: GossipApplicationSilent
        exp_alerts:
          - exp_labels: { severity: critical, gossip_cluster: shop, gossip_application: cart }
            exp_annotations:
              summary: No instance of cart can be scraped
              description: Its own alerts are missing meanwhile. If it still runs, take a thread dump, because its threads may all wait for another service.

  - name: A client can be silent, but is no missing member
    interval: 15s
    input_series:
      - series: gossip_start_time_seconds{gossip_cluster="shop", gossip_application="tax", job="tax", instance="a"}
        values: 7x60
      - series: gossip_members{gossip_cluster="shop", gossip_application="tax", job="tax", instance="a", status="alive"}
        values: 1x60
      - series: gossip_start_time_seconds{gossip_cluster="shop", gossip_application="cart", job="cart", instance="b"}
        values: 8x24 stale
      - series: gossip_client_list_age_seconds{gossip_cluster="shop", gossip_application="cart", job="cart", instance="b"}
        values: 1x24 stale
      - series: up{job="cart", instance="b"}
        values: 1x24 0x36
    promql_expr_test:
      - expr: group by (alertname) (count_over_time(ALERTS[10m]))
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="GossipApplicationSilent"}', value: 1 }

  - name: Neither a deliberate stop nor one silent instance of two is a silent application
    interval: 15s
    input_series:
      - series: gossip_start_time_seconds{gossip_cluster="shop", gossip_application="cart", job="cart", instance="a"}
        values: 7x3 stale
      - series: up{job="cart", instance="a"}
        values: 1x3 0x3 stale
      - series: gossip_start_time_seconds{gossip_cluster="shop", gossip_application="tax", job="tax", instance="b"}
        values: 8x3 stale
      - series: up{job="tax", instance="b"}
        values: 1x3 0x60
      - series: gossip_start_time_seconds{gossip_cluster="shop", gossip_application="tax", job="tax", instance="c"}
        values: 9x63
      - series: up{job="tax", instance="c"}
        values: 1x63
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[10m])
        eval_time: 10m
        exp_samples: []

  - name: A job that has ended on a Pushgateway is no missing member
    interval: 15s
    input_series:
      - series: gossip_start_time_seconds{gossip_cluster="shop", gossip_application="cart", job="cart", instance="a"}
        values: 7x60
      - series: gossip_members{gossip_cluster="shop", gossip_application="cart", status="alive", job="cart", instance="a"}
        values: 1x60
      - series: gossip_start_time_seconds{gossip_cluster="shop", gossip_application="import", job="import"}
        values: 8x60
      - series: gossip_members{gossip_cluster="shop", gossip_application="import", status="alive", job="import"}
        values: 2x60
      - series: push_time_seconds{job="import"}
        values: 10x60
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[10m])
        eval_time: 10m
        exp_samples: []
