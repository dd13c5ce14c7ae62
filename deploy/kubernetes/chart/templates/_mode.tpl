{{/* It is true in the mode `secure`. The release remembers the result, because each lookup is a request. */}}
{{- define "tribune.isSecure" -}}
{{- if not (hasKey .Release "mode") }}{{ $_ := set .Release "mode" (include "tribune.mode" .) }}{{ end }}
{{- if eq .Release.mode "secure" }}true{{ end }}
{{- end }}

{{/* An installation keeps its mode, and a new one is secure. Where the chart cannot tell them apart, it demands the choice. */}}
{{- define "tribune.mode" -}}
{{- $chosen := toString (.Values.mode | default "") }}
{{- if not (has $chosen (list "" "secure" "manual")) }}{{ fail (printf "mode is %s, but must be secure or manual" $chosen) }}{{ end }}
{{- $found := include "tribune.foundMode" . }}
{{- $mode := $chosen | default (get (dict "new" "secure" "secure" "secure" "manual" "manual") $found) }}
{{- if not $mode }}
  {{- fail "Set the value mode, because the chart cannot see whether this installation is new.\n  mode=secure  gives a new one TLS, ACLs and a gossip key.\n  mode=manual  leaves those to your values. It keeps an installation of chart 0.6.0 or earlier as it is." }}
{{- else if and (eq $found "unmarked") (eq $mode "secure") }}
  {{- fail "The servers' volumes exist already, and are not from a secure installation. Set mode=manual to continue with their data. If they are empty, or restored from a secure installation, give their claims the annotation tribune/mode=secure." }}
{{- else if not (has $found (list "" "new" "unmarked" $mode)) }}
  {{- fail (printf "This installation has mode=%s, which cannot change, because its agents and applications would no longer reach each other. Keep it, or install a second release and move to it, as the chart's README shows under \"Move to another release\"." $found) }}
{{- else if and (eq $mode "secure") .Values.tls.enabled }}
  {{- fail "mode=secure, the default of a new installation, includes TLS. Leave tls.enabled unset, and name a Secret with your own certificates in the value secret. Or set mode=manual." }}
{{- end }}
{{- $mode }}
{{- end }}

{{/* The mode of the servers or of the volumes that they have left, `unmarked` for volumes without one, `new`, or nothing if the chart cannot look. */}}
{{- define "tribune.foundMode" -}}
{{- $namespace := .Release.Namespace }}
{{- $name := print .Release.Name "-server" }}
{{- with lookup "apps/v1" "StatefulSet" $namespace $name }}
  {{- first .spec.volumeClaimTemplates | dig "metadata" "annotations" "tribune/mode" "manual" }}
{{- else }}
  {{- with include "tribune.leftVolume" . | fromYaml }}
    {{- dig "metadata" "annotations" "tribune/mode" "unmarked" . }}
  {{- else }}
    {{- if and .Release.IsInstall (lookup "apps/v1" "StatefulSet" $namespace "") }}new{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The claim of a server's volume, if there is one. */}}
{{- define "tribune.leftVolume" -}}
{{- $claim := dict }}
{{- range until (int (max 1 .Values.server.replicas)) }}
  {{- if not $claim }}{{ $claim = lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-server-%d" $.Release.Name .) }}{{ end }}
{{- end }}
{{- toYaml $claim }}
{{- end }}

{{/* Each mode has its own ConfigMaps, so that running pods never get the settings of the other mode. */}}
{{- define "tribune.configMapName" -}}
{{ .name }}{{ if include "tribune.isSecure" .root }}-secure{{ end }}
{{- end }}

{{/* The running pods still need their ConfigMap after Kubernetes has refused the other mode, so Argo CD must not prune it first. */}}
{{- define "tribune.prunedLast" -}}
argocd.argoproj.io/sync-options: PruneLast=true
{{- end }}

{{/* The labels by which a workload selects the pods of a `component`. Kubernetes lets nobody change them, so it refuses the other mode. */}}
{{- define "tribune.workloadLabels" -}}
{{ include "tribune.selector" .root }}
app.kubernetes.io/component: {{ .component }}
{{- if include "tribune.isSecure" .root }}
tribune/mode: secure
{{- end }}
{{- end }}

{{/* In the mode `secure`, other pods reach the API only with TLS. Commands in an agent's own pod need none. */}}
{{- define "tribune.secureListeners" -}}
addresses: { http: 127.0.0.1, grpc: 127.0.0.1 }
ports: { https: 8501, grpc_tls: 8503 }
{{- end }}

{{/* The API's ports that other pods reach. `hasTls` says whether the pod has a certificate for them. */}}
{{- define "tribune.apiPorts" -}}
{{- $isSecure := include "tribune.isSecure" .root }}
{{- if not $isSecure }}
- { name: http, port: 8500 }
- { name: grpc, port: 8502 }
{{- end }}
{{- if or $isSecure .hasTls }}
- { name: https, port: 8501 }
- { name: grpc-tls, port: 8503 }
{{- end }}
{{- end }}

{{- define "tribune.apiServicePorts" -}}
{{- range include "tribune.apiPorts" . | fromYamlArray }}
- { name: {{ .name }}, port: {{ .port }}, targetPort: {{ .name }} }
{{- end }}
{{- end }}

{{- define "tribune.apiContainerPorts" -}}
{{- range include "tribune.apiPorts" . | fromYamlArray }}
- { name: {{ .name }}, containerPort: {{ .port }} }
{{- end }}
{{- end }}

{{/* The fields of an agent's `httpGet`. */}}
{{- define "tribune.probedPort" -}}
{{- if include "tribune.isSecure" . }}port: https, scheme: HTTPS{{ else }}port: http{{ end }}
{{- end }}

{{- define "tribune.scrapedPort" -}}
{{- if include "tribune.isSecure" . -}}
prometheus.io/port: "8501"
prometheus.io/scheme: https
{{- else -}}
prometheus.io/port: "8500"
{{- end }}
{{- end }}
