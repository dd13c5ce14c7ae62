# Only the chart 2.x has this kind.
{{- if .Capabilities.APIVersions.Has "consul.hashicorp.com/v1alpha1/RateLimit" }}
apiVersion: consul.hashicorp.com/v1alpha1
kind: RateLimit
metadata: { name: global }
spec: { config: { readRate: 5000, writeRate: 5000, priority: false, excludeEndpoints: [] } }
{{- end }}
