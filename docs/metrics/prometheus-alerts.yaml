# Alert rules for Prometheus. Each description says what to do.
#
# Clusters in different Kubernetes namespaces may have the same name, so the rules also group by the label "namespace".
# Outside Kubernetes there is no such label, and the rules work without it.
# A node without Spring, such as an agent, has no label "gossip_application", so the texts name its job instead.
#
# The rules need a sample at least once a minute. If metrics are pushed, Prometheus keeps the last sample of a stopped process
# for five minutes. "and last_over_time(...[75s])" drops it earlier, and the "for" of such a rule is longer, so that it cannot fire an alert.
groups:
  # These rules work with the starter alone.
  - name: gossip-discovery
    rules:
      # The threshold lets the only instance of a service be replaced, and still alerts within two minutes.
      # A "for" clause could not do both, so the nodes export the length of the outage.
      # The second part keeps the alert between calls that are up to ten minutes apart.
      # The label "caller" is set if the service has instances, so the cause may lie on either side.
      - alert: GossipServiceDown
        expr: |
          max by (gossip_cluster, namespace, gossip_service, caller) (gossip_outage_seconds >= 85 and last_over_time(gossip_outage_seconds[75s]))
            or
          (max by (gossip_cluster, namespace, gossip_service, caller) (max_over_time(gossip_outage_seconds[10m])) >= 85
            and on (gossip_cluster, namespace, gossip_service, caller) ALERTS{alertname="GossipServiceDown", alertstate="firing"}
            and on (gossip_cluster, namespace, gossip_service) (gossip_callable_instances == 0 and last_over_time(gossip_callable_instances[75s])))
        labels:
          severity: critical
        annotations:
          summary: "Calls {{ with $labels.caller }}from {{ . }} {{ end }}to {{ $labels.gossip_service }} keep finding no instance that answers"
          description: "{{ if $labels.caller }}The log and the health details of {{ $labels.caller }} say how the calls fail. Unless it is a client, so does the page of any member.{{ else }}The page of any member of the cluster {{ $labels.gossip_cluster }} says what has happened to its instances. If it was stopped, look at the log of its successor.{{ end }}"

      # A deliberate stop removes a discovered target. With static targets, this fires after a stop too, so silence it then.
      - alert: GossipApplicationSilent
        expr: |
          count by (gossip_cluster, namespace, gossip_application) (
            topk by (job, instance) (1, last_over_time(gossip_start_time_seconds[1d])) and on (job, instance) up == 0
          )
            unless
          count by (gossip_cluster, namespace, gossip_application) (gossip_start_time_seconds and on (job, instance) up == 1)
        for: 90s
        labels:
          severity: critical
        annotations:
          summary: "No instance of {{ $labels.gossip_application }} can be scraped"
          description: "Its own alerts are missing meanwhile. If it still runs, take a thread dump, because its threads may all wait for another service."

      # The diagnosis forgets a crash after 15 minutes. The second part keeps the alert while callers still lack the service.
      - alert: GossipDiagnosis
        expr: |
          (
            max by (gossip_cluster, namespace, kind, reason, gossip_service) (gossip_diagnosis > 0 and last_over_time(gossip_diagnosis[75s]))
              or
            (max by (gossip_cluster, namespace, kind, gossip_service) (ALERTS{alertname="GossipDiagnosis", alertstate="firing", kind="no_instance"})
              and on (gossip_cluster, namespace, gossip_service) (gossip_callable_instances == 0 and last_over_time(gossip_callable_instances[75s])))
          )
            unless on (gossip_cluster, namespace, kind, gossip_service)
          label_replace(ALERTS{alertname="GossipServiceDown", alertstate="firing"}, "kind", "no_instance", "", "")
        for: 2m
        labels:
          severity: '{{ if eq $labels.kind "no_instance" }}critical{{ else }}warning{{ end }}'
        annotations:
          summary: >-
            {{ or $labels.gossip_service "The cluster" }}
            {{ if eq $labels.kind "start_fails" }}fails to start or to become ready
            {{- else if eq $labels.kind "no_instance" }}has no healthy instance
            {{- else if eq $labels.kind "views_differ" }}has members that disagree about its instances
            {{- else if eq $labels.reason "unhealthy" }}has an instance whose health check fails
            {{- else if eq $labels.reason "no_reply" }}has an instance that does not reply
            {{- else if eq $labels.reason "crashed" }}has an instance that has crashed and was not replaced
            {{- else if eq $labels.reason "crash_loop" }}keeps crashing
            {{- else }}has the problem {{ $labels.kind }}{{ end }}
          description: "The page of any member of the cluster {{ $labels.gossip_cluster }} has the details. If you removed a crashed service on purpose, restart its callers."

      # This rule reads the same list of problems as the log and the health details, and names the service or the application if it can.
      # GossipInstanceUnresponsive and GossipServiceDown say more about instance_unreachable, and the second group about calls_fail.
      - alert: GossipProblem
        expr: |
          count by (gossip_cluster, namespace, kind, gossip_service) (gossip_service_problems > 0 and last_over_time(gossip_service_problems[75s]))
            or
          count by (gossip_cluster, namespace, kind, gossip_application) (gossip_problems{kind=~"not_joined|seeds_lost"} > 0 and last_over_time(gossip_problems[75s]))
            or on (gossip_cluster, namespace, kind)
          count by (gossip_cluster, namespace, kind) (gossip_problems{kind!="calls_fail"} > 0 and last_over_time(gossip_problems[75s]))
            unless on (gossip_cluster, namespace, kind)
          label_replace(gossip_unresponsive_instances > 0 or gossip_outage_seconds{caller!=""} > 0, "kind", "instance_unreachable", "", "")
        for: 90s
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ if and $labels.gossip_service (eq $labels.kind "last_resort") }}No instance of {{ $labels.gossip_service }} is confirmed to be running
            {{- else if $labels.gossip_service }}Calls to {{ $labels.gossip_service }} have the problem {{ $labels.kind }}
            {{- else if $labels.gossip_application }}{{ $labels.gossip_application }} has the problem {{ $labels.kind }}
            {{- else }}The cluster {{ $labels.gossip_cluster }} has the problem {{ $labels.kind }}{{ end }}
          description: "The cluster page and the health details of the applications that report it say more. Look up the kind in docs/reference/monitoring.md."

      - alert: GossipInstanceUnresponsive
        expr: |
          max by (gossip_cluster, namespace, gossip_application, instance, gossip_service, address, kind) (
            gossip_unresponsive_instances > 0 and last_over_time(gossip_unresponsive_instances[75s])
          )
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.gossip_application }} at {{ $labels.instance }}
            {{ if eq $labels.kind "connection" }}cannot connect to
            {{- else if eq $labels.kind "handshake" }}fails the TLS handshake with
            {{- else }}gets no answer from{{ end }}
            {{ $labels.gossip_service }} at {{ $labels.address }}
          description: "The caller passes over that instance if others can take its calls. Look up instance_unreachable in docs/reference/monitoring.md."

      # A short fault needs nobody's attention. So this needs 8 of 10 minutes.
      - alert: GossipInstanceOutlier
        expr: |
          count by (gossip_cluster, namespace, gossip_service) (
            sum without (reason) (avg_over_time(gossip_outlier_instances[10m]) and last_over_time(gossip_outlier_instances[75s])) > 0.8
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "An instance of {{ $labels.gossip_service }} fails or is slow"
          description: "Callers send it fewer calls. Their log and their cluster page name it. Fix or restart it."

      # Only the nodes that have run for two minutes and still report count, each of them once, by its start time. A client is no member.
      # A Pushgateway keeps the series of a job that has ended, but tells when they were pushed.
      - alert: GossipMembersMissing
        expr: |
          max by (gossip_cluster, namespace, gossip_application, job, instance) (
            sum without (status) (max_over_time(gossip_members{status=~"alive|suspect"}[2m]))
              and
            last_over_time(gossip_start_time_seconds[75s]) == gossip_start_time_seconds offset 2m > 0
              unless on (job, instance)
            time() - push_time_seconds > 75
          )
            < on (gossip_cluster, namespace) group_left
          count by (gossip_cluster, namespace) (
            count_values by (gossip_cluster, namespace) ("node",
              last_over_time(gossip_start_time_seconds[75s]) == gossip_start_time_seconds offset 2m > 0
                unless on (job, instance)
              time() - push_time_seconds > 75
                unless on (job, instance)
              last_over_time(gossip_client_list_age_seconds[75s])
            )
          )
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }} does not know all members"
          description: "It knows {{ $value }} of the running members, and does not call the others. Check its seeds and the firewall."

      - alert: GossipNodeIsolated
        expr: gossip_isolated == 1 and last_over_time(gossip_isolated[75s])
        for: 90s
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }} seems to be cut off from the other nodes"
          description: "It keeps the instances that it knows for 5 minutes. Check the network of its machine."

      - alert: GossipClientListOld
        expr: gossip_client_list_age_seconds > 120 and last_over_time(gossip_client_list_age_seconds[75s])
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }} gets no list from its seeds"
          description: "This client keeps calling the instances that it knew. Its health details say why no seed answers."

      - alert: GossipNodeStalled
        expr: gossip_stalled == 1 and last_over_time(gossip_stalled[75s])
        for: 90s
        labels:
          severity: critical
        annotations:
          summary: "The node of {{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }} does not work"
          description: "It learns of no changes, and gets no calls. Its log says why. Look at its heap and its CPU, or restart it."

      - alert: GossipNodeUnreached
        expr: gossip_advertised_address_unreachable == 1 and last_over_time(gossip_advertised_address_unreachable[75s])
        for: 90s
        labels:
          severity: warning
        annotations:
          summary: "Other nodes cannot reach {{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }}"
          description: "They consider it dead. Check gossip.discovery.advertise.address, and open its port for UDP and TCP."

      - alert: GossipNodeUnprotected
        expr: gossip_encryption{status="unprotected"} == 1 and last_over_time(gossip_encryption[75s])
        for: 90s
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }} can be used without a key"
          description: "Everybody who reaches its port can redirect calls. Set gossip.discovery.security.key, and remove 'plain' from the keys."

      - alert: GossipNodeSlow
        expr: increase(gossip_refutations_total[10m]) >= 3
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }} often replies too late"
          description: "It may be suspect for a moment each time. Check its CPU, its garbage collection and its network."

      - alert: GossipPacketsRejected
        expr: |
          sum by (gossip_cluster, namespace, gossip_application, job, instance, reason) (
            rate(gossip_rejected_total{reason!~"empty|foreign|own_address|stale|unknown_member|unknown_message|wrong_generation"}[5m])
          ) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }} rejects packets: {{ $labels.reason }}"
          description: "Probably a node has other settings or another version. Look up the reason in docs/reference/monitoring.md."

      - alert: GossipNodeFailed
        expr: increase(gossip_internal_errors_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "An error on the thread of gossip-discovery, in {{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }}"
          description: "The node continues. Its log has the first error. Unless that is an OutOfMemoryError, please report it."

  # These rules need the calls module in the callers, with gossip.discovery.load-balancer.enabled=true. Otherwise, they never fire.
  - name: gossip-discovery-calls
    rules:
      # The first two rules add up the instances of the calling application.
      # The minimum of failed calls is low, because an open circuit breaker may admit only three calls a minute.
      - alert: GossipCallsFail
        expr: |
          (sum by (gossip_cluster, namespace, gossip_application, gossip_service) (increase(gossip_calls_total{outcome="error"}[3m])) >= 5)
            /
          sum by (gossip_cluster, namespace, gossip_application, gossip_service) (increase(gossip_calls_total[3m])) > 0.5
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Most calls from {{ $labels.gossip_application }} to {{ $labels.gossip_service }} fail"
          description: "{{ $value | humanizePercentage }} have failed in the last 3 minutes. If several services fail, any cluster page lists each before its callers."

      # The delay is longer than the range, so that one burst of errors causes no warning.
      - alert: GossipSomeCallsFail
        expr: |
          (sum by (gossip_cluster, namespace, gossip_application, gossip_service) (increase(gossip_calls_total{outcome="error"}[5m])) >= 5)
            /
          sum by (gossip_cluster, namespace, gossip_application, gossip_service) (increase(gossip_calls_total[5m])) > 0.05
            unless on (gossip_cluster, namespace, gossip_application, gossip_service)
          ALERTS{alertname="GossipCallsFail", alertstate="firing"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Some calls from {{ $labels.gossip_application }} to {{ $labels.gossip_service }} keep failing"
          description: "{{ $value | humanizePercentage }} have failed in the last 5 minutes. Look at the log of that service, and at its latest rollout."

      - alert: GossipInstanceUnreachable
        expr: gossip_unreachable_instances > 0 and last_over_time(gossip_unreachable_instances[75s])
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Callers cannot connect to {{ or $labels.gossip_application $labels.job }} at {{ $labels.instance }}"
          description: "The application is running. Check gossip.discovery.registration.host, gossip.discovery.registration.port and the firewall."
