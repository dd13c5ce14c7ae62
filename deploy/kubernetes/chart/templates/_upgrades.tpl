{{/* These templates compare the values with the running release. Tools that only render the chart see none. */}}

{{- define "tribune.runningServers" -}}
{{- if .Release.IsUpgrade }}{{ lookup "apps/v1" "StatefulSet" .Release.Namespace (print .Release.Name "-server") | toYaml }}{{ end }}
{{- end }}

{{- define "tribune.runningClients" -}}
{{- if .Release.IsUpgrade }}{{ lookup "apps/v1" "DaemonSet" .Release.Namespace (print .Release.Name "-client") | toYaml }}{{ end }}
{{- end }}

{{/* node or none. Without a choice, running client agents that have no hand-over get none. A stored value `secret` becomes `node`. */}}
{{- define "tribune.handover" -}}
{{- $pod := dig "spec" "template" "spec" dict (include "tribune.runningClients" . | fromYaml) }}
{{- with .Values.client.handover }}
  {{- if not (has . (list "node" "secret" "none")) }}{{ fail (printf "client.handover is %v, but must be node or none" .) }}{{ end }}
  {{- ternary "none" "node" (eq . "none") }}
{{- else }}
  {{- if .Values.client.ephemeral }}{{ fail "client.ephemeral was removed. Set client.handover=none instead." }}{{ end }}
  {{- if and $pod (not (contains "run-client.js" (toJson $pod))) }}none
  {{- else }}node
  {{- end }}
{{- end }}
{{- end }}

{{/* The two layouts have different keys, certificates and tokens, so their servers could not form a quorum. */}}
{{- define "tribune.checkLayout" -}}
{{- $isApart := not (empty (.Values.components).enabled) }}
{{- with include "tribune.runningServers" . | fromYaml }}
  {{- $wasApart := false }}
  {{- range .spec.template.spec.containers }}{{ if eq .name "raft-core" }}{{ $wasApart = true }}{{ end }}{{ end }}
  {{- if ne $isApart $wasApart }}
    {{- fail (printf "components.enabled cannot change in an installed release, because its agents would no longer trust each other. Keep --set components.enabled=%t, or install a second release and move to it, as the chart's README shows under \"Move to another release\"." $wasApart) }}
  {{- end }}
{{- end }}
{{- if and $isApart .Values.tls.enabled }}
  {{- fail "components.enabled includes TLS. Leave tls.enabled unset, and put certificates of your own into the Secret that the value secret names." }}
{{- end }}
{{- end }}

{{/* Fails while a workload has pods of an earlier template. */}}
{{- define "tribune.requireRolledOut" -}}
{{- if . }}
  {{- $wanted := int (.spec.replicas | default .status.desiredNumberScheduled) }}
  {{- $updated := int (.status.updatedReplicas | default .status.updatedNumberScheduled) }}
  {{- if or (lt (int .status.observedGeneration) (int .metadata.generation)) (lt $updated $wanted) }}
    {{- fail (printf "The previous rollout has not ended. Wait with `kubectl -n %s rollout status %s/%s`, or undo it with `helm rollback`." .metadata.namespace (lower .kind) .metadata.name) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The stage of a server's configuration, in which `server.config` may have overridden the chart. */}}
{{- define "tribune.tlsStageOf" -}}
{{- $tls := mergeOverwrite (deepCopy .) (deepCopy (dig "tls" "defaults" dict .)) (dig "tls" "internal_rpc" dict .) }}
{{- if not $tls.cert_file }}0{{ else if $tls.verify_incoming }}3{{ else if or $tls.verify_outgoing $tls.verify_server_hostname }}2{{ else }}1{{ end }}
{{- end }}

{{/* Agents can talk only to those of the same or a neighbouring stage. */}}
{{- define "tribune.checkTlsChange" -}}
{{- $release := .root.Release }}
{{- $servers := include "tribune.runningServers" .root | fromYaml }}
{{- $clients := include "tribune.runningClients" .root | fromYaml }}
{{- if and (dig "status" "readyReplicas" 0 $servers) (or $clients (gt (int (dig "spec" "replicas" 0 $servers)) 1)) }}
  {{- $name := include "tribune.configMapName" (dict "root" .root "name" $servers.metadata.name) }}
  {{- $file := lookup "v1" "ConfigMap" $release.Namespace $name | dig "data" "agent.json" (toJson .config) }}
  {{- $from := int (include "tribune.tlsStageOf" (fromJson $file)) }}
  {{- $to := int (include "tribune.tlsStageOf" .config) }}
  {{- $steps := list }}
  {{- range rest (splitList " " (seq $from $to)) }}
    {{- $steps = append $steps (ternary "tls.enabled=false" (print "tls.enabled=true,tls.stage=" .) (eq . "0")) }}
  {{- end }}
  {{- if gt (len $steps) 1 }}
    {{- fail (print "This change of TLS would cut the running agents off from each other. Run `helm upgrade --reuse-values --wait` with each of these in turn:\n  --set " (join "\n  --set " $steps)) }}
  {{- else if $steps }}
    {{- include "tribune.requireRolledOut" $servers }}
    {{- include "tribune.requireRolledOut" $clients }}
  {{- end }}
{{- end }}
{{- end }}

{{/* With no replicas at all, the servers only pause. */}}
{{- define "tribune.isShrinking" -}}
{{- $running := int (dig "spec" "replicas" 0 (include "tribune.runningServers" . | fromYaml)) }}
{{- if and (int .Values.server.replicas) (lt (int .Values.server.replicas) $running) }}true{{ end }}
{{- end }}

{{/* A server that stops without leaving still counts for the quorum. Pods that never got a node have never voted. */}}
{{- define "tribune.checkShrinking" -}}
{{- $servers := include "tribune.runningServers" . | fromYaml }}
{{- $count := int $servers.spec.replicas }}
{{- $wanted := int .Values.server.replicas }}
{{- $namespace := .Release.Namespace }}
{{- $surplus := list }}
{{- range untilStep $wanted $count 1 }}
  {{- $name := printf "%s-%d" $servers.metadata.name . }}
  {{- $pod := lookup "v1" "Pod" $namespace $name }}
  {{- $claim := lookup "v1" "PersistentVolumeClaim" $namespace (print "data-" $name) }}
  {{- if or (dig "spec" "nodeName" "" $pod) (dig "spec" "volumeName" "" $claim) }}{{ $surplus = append $surplus $pod }}{{ end }}
{{- end }}
{{- if and $surplus (dig "status" "readyReplicas" 0 $servers) }}
  {{- $pod := last $surplus }}
  {{- $isMarked := eq (dig "metadata" "annotations" "tribune/leave" "" $pod) "true" }}
  {{- if or (gt (len $surplus) 1) (not $isMarked) }}
    {{- fail (printf "Lowering server.replicas from %d to %d could end the quorum. Remove one server at a time, beginning with:\n  kubectl -n %s annotate pod %s-%d tribune/leave=true\n  helm upgrade --reuse-values --wait --set server.replicas=%d ..." $count $wanted $namespace $servers.metadata.name (sub $count 1) (sub $count 1)) }}
  {{- else if or (lt (int $servers.status.readyReplicas) $wanted) (gt (int $servers.status.replicas) $count) }}
    {{- fail "Lower server.replicas when the remaining servers are ready, and the pod that was removed last is gone." }}
  {{- end }}
{{- end }}
{{- end }}
