{{- if (.Values.components).enabled }}
{{- $pods := dict "root" . "role" .Values.server "kind" "catalog-api" "name" "catalog-api" "count" .Values.server.replicas }}
{{- $_ := set $pods "config" (include "tribune.serverConfig" . | fromJson) }}
{{- $_ := set $pods "findOwner" (printf "owner=%s-server-${POD_NAME##*-}.%s-server" .Release.Name .Release.Name) }}
# The chart's Jobs reach each server's API here, also before it is ready.
apiVersion: v1
kind: Service
{{ include "tribune.frontEndMetadata" $pods }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "tribune.frontEndLabels" $pods | nindent 4 }}
  ports:
    {{- if not (include "tribune.isSecure" .) }}
    - { name: http, port: 8500 }
    {{- end }}
    - { name: https, port: 8501 }
---
{{ include "tribune.frontEnd" $pods }}
{{- end }}
