{{/* Names start with the release name, so that two releases fit into one namespace. */}}
{{- define "tribune.selector" -}}
app.kubernetes.io/name: tribune
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{/* retry_join of all agents: one name for each server. */}}
{{- define "tribune.join" -}}
{{- range $i := until (int .Values.server.replicas) }}
- -retry-join={{ $.Release.Name }}-server-{{ $i }}.{{ $.Release.Name }}-server
{{- end }}
{{- end }}

{{/* The probes ask the port that `probed` names. */}}
{{- define "tribune.agentContainer" -}}
{{ include "tribune.container" . }}
livenessProbe:
  httpGet: { path: /healthz, {{ .probed }} }
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
volumeMounts:
  - name: config
    mountPath: /tribune/config
  - name: data
    mountPath: /tribune/data
  - name: tmp
    mountPath: /tmp
  {{- if include "tribune.hasTls" .root }}
  - name: tls
    mountPath: /tribune/tls
    readOnly: true
  {{- end }}
{{- end }}

{{- define "tribune.readiness" -}}
# A server may have to read a large log first.
startupProbe:
  httpGet: { path: /healthz, {{ .probed }} }
  periodSeconds: 1
  failureThreshold: 600
readinessProbe:
  httpGet: { path: /readyz, {{ .probed }} }
  periodSeconds: 5
  timeoutSeconds: 3
{{- end }}

{{/* A pod that is being deleted serves until kube-proxy has taken it out of the Services on all nodes. */}}
{{- define "tribune.drain" -}}
sleep 5
{{- end }}

{{- define "tribune.hasTls" -}}
{{- if or .Values.tls.enabled (include "tribune.hasSecrets" .) }}true{{ end }}
{{- end }}

{{/* 0 without TLS. */}}
{{- define "tribune.tlsStage" -}}
{{- $stage := toString (ternary 3 .Values.tls.stage (kindIs "invalid" .Values.tls.stage)) }}
{{- if not (has $stage (list "1" "2" "3")) }}{{ fail (printf "tls.stage is %s, but must be 1, 2 or 3" $stage) }}{{ end }}
{{- if include "tribune.hasSecrets" . }}3{{ else if .Values.tls.enabled }}{{ $stage }}{{ else }}0{{ end }}
{{- end }}

{{/* Only agents with certificates connect, and only servers act as servers. Applications need none. */}}
{{- define "tribune.serverTls" -}}
{{- $stage := int (include "tribune.tlsStage" .) -}}
ports: { https: 8501, grpc_tls: 8503 }
{{- if not (include "tribune.isSecure" .) }}
auto_encrypt: { allow_tls: true }
{{- end }}
auto_reload_config: true
tls:
  defaults:
    ca_file: /tribune/tls/ca.crt
    cert_file: /tribune/tls/tls.crt
    key_file: /tribune/tls/tls.key
    verify_outgoing: {{ ge $stage 2 }}
  internal_rpc: { verify_incoming: {{ ge $stage 3 }}, verify_server_hostname: {{ ge $stage 2 }} }
{{- end }}

{{- define "tribune.serverConfig" -}}
{{- $ports := dict "grpc" 8502 "serf_wan" -1 }}
{{- $config := dict "server" true "datacenter" .Values.datacenter "client_addr" "0.0.0.0" "ports" $ports "retry_interval" "5s" "skip_leave_on_interrupt" false }}
{{- if include "tribune.hasTls" . }}{{ $config = mergeOverwrite $config (include "tribune.serverTls" . | fromYaml) }}{{ end }}
{{- if include "tribune.hasSecrets" . }}{{ $config = mergeOverwrite $config (include "tribune.defaultDeny" . | fromYaml) (dict "ui_config" (dict "enabled" true)) }}{{ end }}
{{- if include "tribune.isSecure" . }}{{ $config = mergeOverwrite $config (include "tribune.secureListeners" . | fromYaml) }}{{ end }}
{{- /* The gateways belong to no server, so a server expects none of its own. */}}
{{- if (.Values.components).enabled }}{{ $_ := set $config.ports "dns" -1 }}{{ end }}
{{- mergeOverwrite $config (deepCopy .Values.server.config) | toJson }}
{{- end }}

{{/* In the mode `secure`, applications verify a client agent by the same CA as a server. */}}
{{- define "tribune.clientTls" -}}
{{- $isSecure := include "tribune.isSecure" . }}
{{- if not $isSecure }}
auto_encrypt: { tls: true }
{{- end }}
auto_reload_config: true
tls:
  defaults:
    ca_file: /tribune/tls/ca.crt
    {{- if $isSecure }}
    cert_file: /tribune/tls/tls.crt
    key_file: /tribune/tls/tls.key
    {{- end }}
    verify_outgoing: true
  internal_rpc: { verify_server_hostname: true }
{{- end }}

{{- define "tribune.ports" -}}
{{ include "tribune.apiContainerPorts" . | trim }}
- { name: dns, containerPort: 8600, protocol: UDP }
- { name: dns-tcp, containerPort: 8600 }
- { name: gossip, containerPort: 8301 }
- { name: gossip-udp, containerPort: 8301, protocol: UDP }
{{- end }}

{{/* The configuration file, these `keys` of the generated Secret, and the files of `configSecret`. */}}
{{- define "tribune.configVolume" -}}
- name: config
  projected:
    sources:
      - configMap:
          name: {{ include "tribune.configMapName" . }}
      {{- if include "tribune.hasSecrets" .root }}
      {{- include "tribune.secretFiles" . | nindent 6 }}
      {{- end }}
      {{- with .root.Values.configSecret }}
      - secret:
          name: {{ . }}
      {{- end }}
- name: tmp
  emptyDir: {}
{{- end }}

{{/* Stops the process that has a server's data. The command `drain` runs first. */}}
{{- define "tribune.serverLifecycle" -}}
lifecycle:
  preStop:
    exec:
      command:
        - sh
        - -c
        - |
          {{ .drain }}
          # The server leaves. The SIGTERM that follows this hook would interrupt that.
          if grep -qx true /tribune/pod/leave; then kill -INT 1; sleep 20; fi
          {{- if not .config.leave_on_terminate }}
          # The pod returns, so the server's node keeps its health and its sessions meanwhile.
          kill -QUIT 1
          {{- end }}
{{- end }}
