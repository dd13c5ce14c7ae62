{{- if and (.Values.components).enabled (not .Values.components.secret) }}
{{- include "tribune.checkLayout" . }}
{{- $name := include "tribune.secretName" . }}
{{- $namespace := .Release.Namespace }}
{{- $data := (lookup "v1" "Secret" $namespace $name).data }}
{{- if not $data }}
  {{- $claim := printf "data-%s-server-0" .Release.Name }}
  {{- if lookup "v1" "PersistentVolumeClaim" $namespace $claim }}
    {{- fail (printf "The volume %s exists, but the Secret %s does not, and new secrets would not match its data. Restore that Secret, or install a release with another name." $claim $name) }}
  {{- end }}
  {{- $days := 3650 }}
  {{- $config := include "tribune.serverConfig" . | fromJson }}
  {{- $domain := printf "%s.%s" $config.datacenter ($config.domain | default "consul" | trimSuffix ".") }}
  {{- $hosts := list (print "server." $domain) "localhost" }}
  {{- range list .Release.Name (print .Release.Name "-catalog-api") (print .Release.Name "-replicas") }}
    {{- $hosts = concat $hosts (list . (print . "." $namespace) (print . "." $namespace ".svc") (print . "." $namespace ".svc.cluster.local")) }}
  {{- end }}
  {{- $ca := genCAWithKey "Tribune Agent CA" $days (genPrivateKey "ecdsa") }}
  {{- $server := genSignedCertWithKey (first $hosts) (list "127.0.0.1") $hosts $days $ca (genPrivateKey "ecdsa") }}
  {{- $client := genSignedCertWithKey (print "client." $domain) nil (list (print "client." $domain)) $days $ca (genPrivateKey "ecdsa") }}
  {{- $management := uuidv4 }}
  {{- $dns := uuidv4 }}
  {{- $data = dict }}
  {{- range $key, $text := dict
    "ca.crt" $ca.Cert "ca.key" $ca.Key
    "server.crt" $server.Cert "server.key" $server.Key
    "client.crt" $client.Cert "client.key" $client.Key
    "gossip.json" (printf `{"encrypt": %q}` (randBytes 32))
    "pieces.json" (printf `{"pieces": {"token": %q}}` (randAlphaNum 43))
    "gateway.json" (printf `{"pieces": {"dns-gateway": {"token": %q}}}` (randAlphaNum 43))
    "tokens.json" (printf `{"acl": {"tokens": {"agent": %q, "dns": %q}}}` uuidv4 $dns)
    "dns.token" $dns
    "management.json" (printf `{"acl": {"tokens": {"initial_management": %q}}}` $management)
    "management.token" $management
  }}
    {{- $_ := set $data $key (b64enc $text) }}
  {{- end }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
  annotations:
    # The servers' volumes outlast the release, too.
    helm.sh/resource-policy: keep
# A tool that only renders the chart generates new secrets each time, which must never replace these.
immutable: true
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}
