{{- if and (gt (int .Values.dns.gateways) 0) (not (.Values.components).enabled) }}
{{- $name := printf "%s-dns-gateway" .Release.Name }}
{{- $pod := dict "root" . "role" .Values.dns "probed" "port: http" }}
{{- $usesTls := ge (int (include "tribune.tlsStage" .)) 2 }}
{{- $address := printf "%s:%d" .Release.Name (ternary 8503 8502 $usesTls) }}
{{- $pieces := dict "run" (list "dns-gateway") "catalog-api" (dict "address" $address) }}
{{- $config := dict "server" true "datacenter" .Values.datacenter "client_addr" "0.0.0.0" "pieces" $pieces }}
{{- if $usesTls }}{{ $config = mergeOverwrite $config (omit (include "tribune.clientTls" . | fromYaml) "auto_encrypt") }}{{ end }}
{{- $isSecure := include "tribune.isSecure" . }}
{{- if $isSecure }}{{ $_ := set $config "acl" (dict "enabled" true "token_files" (dict "dns" "/tribune/config/dns.token")) }}{{ end }}
# `tribune agent` with one piece. It asks the servers through their public gRPC API, and keeps all names in memory.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tribune.configMapName" (dict "root" . "name" $name) }}
  annotations:
    {{- include "tribune.prunedLast" . | nindent 4 }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
data:
  agent.json: |
    {{- toPrettyJson $config | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  replicas: {{ .Values.dns.gateways }}
  selector:
    matchLabels:
      {{- include "tribune.workloadLabels" (dict "root" . "component" "dns-gateway") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "tribune.workloadLabels" (dict "root" . "component" "dns-gateway") | nindent 8 }}
      annotations:
        checksum/config: {{ toJson $config | sha256sum }}
        prometheus.io/scrape: {{ empty (.Values.dns.replacement).image | quote }}
        prometheus.io/port: "8601"
    spec:
      {{- include "tribune.pod" $pod | nindent 6 }}
      {{- if (.Values.dns.replacement).image }}
      {{- include "tribune.replacementGateway" . | nindent 6 }}
      {{- else }}
      containers:
        - name: dns-gateway
          args: [agent]
          env:
            - { name: TRIBUNE_ADMIN_ADDRESS, value: "0.0.0.0:8601" }
          {{- include "tribune.agentContainer" $pod | nindent 10 }}
          {{- include "tribune.readiness" $pod | nindent 10 }}
          lifecycle:
            preStop:
              exec:
                command: [sh, -c, {{ include "tribune.drain" . }}]
          ports:
            # Of /healthz and /readyz.
            - { name: http, containerPort: 8601 }
            - { name: dns, containerPort: 8600, protocol: UDP }
            - { name: dns-tcp, containerPort: 8600 }
          resources:
            requests: { cpu: 50m, memory: 96Mi }
            limits: { memory: 256Mi }
      volumes:
        {{- include "tribune.configVolume" (dict "root" . "name" $name "keys" (list "dns.token")) | nindent 8 }}
        {{- if $isSecure }}
        - name: tls
          {{- include "tribune.certificateFiles" (dict "root" . "certificate" "client") | nindent 10 }}
        {{- else if .Values.tls.enabled }}
        - name: tls
          secret: { secretName: {{ .Values.tls.secret }}, items: [{ key: ca.crt, path: ca.crt }] }
        {{- end }}
        - name: data
          emptyDir: {}
      {{- end }}
{{- else if and (.Values.dns.replacement).image (not (.Values.components).enabled) }}
{{- fail "dns.replacement.image is set, but dns.gateways is 0" }}
{{- end }}
