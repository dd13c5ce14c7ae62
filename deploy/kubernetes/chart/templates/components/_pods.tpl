{{/* The containers and volumes of a server's pod. Nothing here depends on the values of catalog-api or dns-gateway. */}}
{{- define "tribune.serverComponents" -}}
{{- $kinds := list "raft-core" "gossip" "health-runner" }}
{{- $findOwner := `case $POD_IP in *:*) owner="[$POD_IP]" ;; *) owner=$POD_IP ;; esac` -}}
containers:
  {{- range $kinds }}
  - {{ include "tribune.component" (dict "root" $ "role" $.Values.server "kind" . "findOwner" $findOwner) | indent 4 | trim }}
    {{- if eq . "raft-core" }}
      - { name: data, mountPath: /tribune/data }
      - { name: tmp, mountPath: /tmp }
      - { name: pod, mountPath: /tribune/pod, readOnly: true }
    {{- include "tribune.serverLifecycle" (dict "config" (include "tribune.serverConfig" $ | fromJson) "drain" (include "tribune.announceStop" $)) | nindent 4 }}
    {{- else }}
    # It outlasts raft-core, which needs it to leave the cluster, and then stops for a restart.
    lifecycle:
      preStop:
        exec:
          command: [bash, -c, "while (: < /dev/tcp/127.0.0.1/8310); do sleep 0.5; done; kill -QUIT 1"]
    {{- end }}
    args:
      {{- if eq . "raft-core" }}
      - -data-dir=/tribune/data
      {{- end }}
      - -bootstrap-expect={{ $.Values.server.replicas }}
      {{- include "tribune.join" $ | trim | nindent 6 }}
  {{- end }}
volumes:
  {{- range $kinds }}
  {{- include "tribune.componentVolumes" (dict "root" $ "kind" . "configMap" (print $.Release.Name "-server")) | nindent 2 }}
  {{- end }}
  - name: tmp
    emptyDir: {}
{{- end }}

{{- define "tribune.frontEndLabels" -}}
{{ include "tribune.selector" .root }}
app.kubernetes.io/component: {{ .name }}
{{- end }}

{{- define "tribune.frontEndMetadata" -}}
metadata:
  name: {{ .root.Release.Name }}-{{ .name }}
  labels:
    {{- include "tribune.selector" .root | nindent 4 }}
{{- end }}

{{/* The objects of `count` pods of catalog-api or dns-gateway. With `findOwner`, each belongs to the server with its ordinal. */}}
{{- define "tribune.frontEnd" -}}
{{- $isReplaced := and (eq .kind "dns-gateway") (.root.Values.dns.replacement).image }}
{{- $name := printf "%s-%s" .root.Release.Name .name -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tribune.configMapName" (dict "root" .root "name" $name) }}
  annotations:
    {{- include "tribune.prunedLast" .root | nindent 4 }}
  labels:
    {{- include "tribune.selector" .root | nindent 4 }}
data:
  agent.json: |
    {{- toPrettyJson .config | nindent 4 }}
---
# One pod stays. A stricter budget could block a drain, because a catalog-api is not ready while its server is evicted.
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "tribune.frontEndMetadata" . }}
spec:
  maxUnavailable: {{ max 1 (sub .count 1) }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "tribune.frontEndLabels" . | nindent 6 }}
---
apiVersion: apps/v1
kind: {{ if .findOwner }}StatefulSet{{ else }}Deployment{{ end }}
{{ include "tribune.frontEndMetadata" . }}
spec:
  replicas: {{ .count }}
  {{- if .findOwner }}
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  {{- end }}
  selector:
    matchLabels:
      {{- include "tribune.workloadLabels" (dict "root" .root "component" .name) | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "tribune.workloadLabels" (dict "root" .root "component" .name) | nindent 8 }}
      annotations:
        checksum/config: {{ toJson .config | sha256sum }}
        prometheus.io/scrape: {{ not $isReplaced | quote }}
        {{- if eq .kind "dns-gateway" }}
        prometheus.io/port: "8601"
        {{- else }}
        {{- include "tribune.scrapedPort" .root | nindent 8 }}
        {{- end }}
    spec:
      {{- include "tribune.pod" . | nindent 6 }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "tribune.frontEndLabels" . | nindent 20 }}
      {{- if $isReplaced }}
      {{- include "tribune.replacementGateway" .root | nindent 6 }}
      {{- else }}
      containers:
        - {{ include "tribune.component" . | indent 10 | trim }}
          lifecycle:
            preStop:
              exec:
                command: [sh, -c, {{ include "tribune.drain" . }}]
      volumes:
        {{- include "tribune.componentVolumes" (dict "root" .root "kind" .kind "configMap" $name) | nindent 8 }}
      {{- end }}
{{- end }}

{{/* A replica has the servers' configuration without what needs a node. It needs an address even while the servers pause. */}}
{{- define "tribune.replicaConfig" -}}
{{- $servers := list }}
{{- range until (int (max 1 .Values.server.replicas)) }}
  {{- $servers = append $servers (printf "%s-server-%d.%s-server:8309" $.Release.Name . $.Release.Name) }}
{{- end }}
{{- $config := omit (include "tribune.serverConfig" . | fromJson) "watches" "service" "services" "check" "checks" "snapshot_agent" }}
{{- set $config "pieces" (dict "servers" $servers) | toJson }}
{{- end }}
