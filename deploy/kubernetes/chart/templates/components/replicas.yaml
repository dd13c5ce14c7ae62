{{- $count := int (dig "catalog-api" "replicas" 0 (.Values.components | default dict)) }}
{{- if and (.Values.components).enabled $count }}
{{- $pods := dict "root" . "role" .Values.server "kind" "catalog-api" "name" "replicas" "count" $count }}
{{- $_ := set $pods "config" (include "tribune.replicaConfig" . | fromJson) }}
# Replicas of catalog-api have their own Service, because they refuse the requests that need a node.
apiVersion: v1
kind: Service
{{ include "tribune.frontEndMetadata" $pods }}
spec:
  selector:
    {{- include "tribune.frontEndLabels" $pods | nindent 4 }}
  ports:
    {{- range (index (include "tribune.componentPorts" . | fromYaml) "catalog-api").others }}
    - { name: {{ .name }}, port: {{ .containerPort }} }
    {{- end }}
---
{{ include "tribune.frontEnd" $pods }}
{{- end }}
