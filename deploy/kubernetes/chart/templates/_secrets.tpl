{{/* Whether one Secret has the certificates, the gossip key and the tokens. */}}
{{- define "tribune.hasSecrets" -}}
{{- if or (include "tribune.isSecure" .) (.Values.components).enabled }}true{{ end }}
{{- end }}

{{- define "tribune.ownSecret" -}}
{{ coalesce .Values.secret (.Values.components).secret | default "" }}
{{- end }}

{{- define "tribune.secretName" -}}
{{ include "tribune.ownSecret" . | default (print .Release.Name "-secrets") }}
{{- end }}

{{/* This source of a projected volume has only the `keys` of the Secret. */}}
{{- define "tribune.secretFiles" -}}
- secret:
    name: {{ include "tribune.secretName" .root }}
    items:
      {{- range .keys }}
      - { key: {{ . }}, path: {{ . }} }
      {{- end }}
{{- end }}

{{/* The source of the volume /tribune/tls, with the `certificate` of a server or of a client. */}}
{{- define "tribune.certificateFiles" -}}
secret:
  secretName: {{ include "tribune.secretName" .root }}
  defaultMode: 0440
  items:
    - { key: ca.crt, path: ca.crt }
    - { key: {{ .certificate }}.crt, path: tls.crt }
    - { key: {{ .certificate }}.key, path: tls.key }
{{- end }}

{{- define "tribune.defaultDeny" -}}
acl: { enabled: true, default_policy: deny, enable_token_persistence: true }
{{- end }}

{{/* A server's certificate has this name after `server.`, and a client's after `client.`. */}}
{{- define "tribune.certificateDomain" -}}
{{- $config := include "tribune.serverConfig" . | fromJson }}
{{- printf "%s.%s" $config.datacenter ($config.domain | default "consul" | trimSuffix ".") }}
{{- end }}

{{/* The names by which pods reach these `services`, whose names follow that of the release. */}}
{{- define "tribune.serviceHosts" -}}
{{- range $service := .services }}
  {{- range list "" ".NAMESPACE" ".NAMESPACE.svc" ".NAMESPACE.svc.cluster.local" }}
- {{ print $.root.Release.Name $service (replace "NAMESPACE" $.root.Release.Namespace .) | quote }}
  {{- end }}
{{- end }}
{{- end }}
