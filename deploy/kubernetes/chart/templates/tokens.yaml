{{- define "tribune.tokensPod" -}}
{{- $pod := dict "root" . "role" .Values.server -}}
{{ include "tribune.pod" $pod }}
restartPolicy: OnFailure
containers:
  - name: tokens
    {{- include "tribune.container" $pod | nindent 4 }}
    command:
      - init.sh
      - node
      - -e
      - |
        {{- .Files.Get "files/create-tokens.js" | nindent 8 }}
    env:
      - { name: API, value: "https://{{ .Release.Name }}-{{ if (.Values.components).enabled }}catalog-api{{ else }}server{{ end }}:8501" }
      - { name: NODE_EXTRA_CA_CERTS, value: /tribune/secrets/ca.crt }
    volumeMounts:
      - { name: secrets, mountPath: /tribune/secrets, readOnly: true }
    resources:
      requests: { cpu: 50m, memory: 64Mi }
      limits: { memory: 128Mi }
volumes:
  - name: secrets
    projected:
      sources:
        {{- include "tribune.secretFiles" (dict "root" . "keys" (list "ca.crt" "tokens.json" "management.token")) | nindent 8 }}
{{- end }}

{{- if and (include "tribune.hasSecrets" .) (int .Values.server.replicas) }}
{{- $pod := include "tribune.tokensPod" . }}
# This is not a hook, because Helm would first wait for the pods that need the tokens.
apiVersion: batch/v1
kind: Job
metadata:
  # A Job can neither change nor run again, so each revision has its own.
  name: {{ .Release.Name }}-tokens-{{ print .Release.Revision $pod | sha256sum | trunc 6 }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  template:
    metadata:
      labels:
        {{- include "tribune.selector" . | nindent 8 }}
        app.kubernetes.io/component: tokens
    spec:
      {{- $pod | nindent 6 }}
{{- end }}
