{{- if (.Values.components).enabled }}
{{- /* `server.config` has the DNS settings, but may also have secrets that are not for a gateway. */}}
{{- $config := omit (include "tribune.replicaConfig" . | fromJson) "encrypt" "connect" "auto_encrypt" "auto_config" "ui_config" }}
{{- $_ := set $config "acl" (omit $config.acl "tokens" "token_files") }}
{{- $_ := set $config.ports "dns" 8600 }}
{{- $count := int .Values.dns.gateways | default 2 }}
{{ include "tribune.frontEnd" (dict "root" . "role" .Values.dns "kind" "dns-gateway" "name" "dns-gateway" "count" $count "config" $config) }}
{{- end }}
