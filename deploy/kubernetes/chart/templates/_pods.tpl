{{/* The defaults are here, because `helm upgrade --reuse-values` ignores those of a newer values.yaml. */}}
{{- define "tribune.podDefaults" -}}
nodeSelector: { kubernetes.io/os: linux }
serviceAccount: { name: "", automount: false }
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{/* Merges the defaults, the values for all pods, and those of `role`. An empty value removes a default. */}}
{{- define "tribune.podSettings" -}}
{{- $settings := include "tribune.podDefaults" . | fromYaml }}
{{- range $name, $fields := $settings }}
  {{- $defaults := deepCopy $fields }}
  {{- range list $.root.Values $.role }}
    {{- range $key, $value := index . $name }}
      {{- $isEmpty := or (kindIs "invalid" $value) (and (hasKey $defaults $key) (eq (toString $value) "")) }}
      {{- if $isEmpty }}{{ $_ := unset $fields $key }}{{ else }}{{ $_ := set $fields $key $value }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toYaml $settings }}
{{- end }}

{{/* The account is always named: if the field is left out, Kubernetes keeps the previous account, which may be deleted. */}}
{{- define "tribune.pod" -}}
{{- $settings := include "tribune.podSettings" . | fromYaml -}}
serviceAccountName: {{ $settings.serviceAccount.name | default "default" }}
automountServiceAccountToken: {{ $settings.serviceAccount.automount | default false }}
# Variables such as TRIBUNE_PORT, which Kubernetes would derive from the services, are not options of the agent.
enableServiceLinks: false
securityContext:
  {{- toYaml $settings.podSecurityContext | nindent 2 }}
nodeSelector:
  {{- range $label, $value := $settings.nodeSelector }}
  {{ $label }}: {{ quote $value }}
  {{- end }}
{{- with .role.tolerations | default .root.Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .role.imagePullSecrets | default .root.Values.imagePullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "tribune.container" -}}
{{- $image := merge (deepCopy (.image | default dict)) .root.Values.image -}}
image: {{ $image.repository }}:{{ $image.tag | default .root.Chart.AppVersion }}
imagePullPolicy: {{ $image.pullPolicy }}
securityContext:
  {{- (include "tribune.podSettings" . | fromYaml).securityContext | toYaml | nindent 2 }}
{{- end }}
