{{- /* A rollback renders no template, so a hook has to check it. Tools that only render the chart get no list here, and no hook. */}}
{{- if lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}
{{- $name := printf "%s-rollback" .Release.Name }}
{{- $pod := dict "root" . "role" .Values.server }}
{{- $isSecure := include "tribune.isSecure" . }}
{{- $stage := include "tribune.tlsStageOf" (include "tribune.serverConfig" . | fromJson) }}
{{- $revision := dict "replicas" (int .Values.server.replicas) "tlsStage" (int $stage) "hasClients" .Values.client.enabled | toJson }}
# The hook of an earlier revision reads here what is installed.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
data:
  installed: {{ quote $revision }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        {{- include "tribune.selector" . | nindent 8 }}
        app.kubernetes.io/component: rollback-check
    spec:
      {{- include "tribune.pod" $pod | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: check
          {{- include "tribune.container" $pod | nindent 10 }}
          command:
            - node
            - -e
            - |
              {{- .Files.Get "files/rollback-check.js" | nindent 14 }}
              void main(process.env);
          env:
            - { name: RELEASE, value: {{ quote .Release.Name }} }
            - { name: NAMESPACE, value: {{ quote .Release.Namespace }} }
            - { name: TARGET, value: {{ quote $revision }} }
            {{- if (.Values.components).enabled }}
            - { name: SERVERS, value: {{ .Release.Name }}-catalog-api }
            {{- end }}
            {{- if $isSecure }}
            - { name: TLS_SERVER_NAME, value: server.{{ include "tribune.certificateDomain" . }} }
            - { name: NODE_EXTRA_CA_CERTS, value: /tribune/secrets/ca.crt }
            {{- end }}
            - name: INSTALLED
              valueFrom:
                configMapKeyRef: { name: {{ $name }}, key: installed, optional: true }
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 128Mi }
      {{- if $isSecure }}
          volumeMounts:
            - { name: secrets, mountPath: /tribune/secrets, readOnly: true }
      volumes:
        - name: secrets
          projected:
            sources:
              {{- include "tribune.secretFiles" (dict "root" . "keys" (list "ca.crt")) | nindent 14 }}
      {{- end }}
{{- end }}
