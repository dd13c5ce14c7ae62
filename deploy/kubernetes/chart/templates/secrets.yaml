{{- if and (include "tribune.hasSecrets" .) (not (include "tribune.ownSecret" .)) }}
{{- include "tribune.checkLayout" . }}
{{- $name := include "tribune.secretName" . }}
{{- $isSecure := include "tribune.isSecure" . }}
{{- $present := lookup "v1" "Secret" .Release.Namespace $name }}
{{- $domain := include "tribune.certificateDomain" . }}
{{- if and $present $isSecure }}
  {{- $certified := dig "metadata" "annotations" "tribune/domain" "" $present }}
  {{- /* A refused upgrade with the chart of 0.6.0 removes the annotation. */}}
  {{- if and (not $certified) (ne (include "tribune.foundMode" .) "secure") }}
    {{- fail (printf "The Secret %s is left from an installation with mode=manual. Set that mode to continue it. To start anew, delete that Secret and the servers' volumes." $name) }}
  {{- else if and $certified (ne $certified $domain) }}
    {{- fail (printf "The Secret %s has certificates for %s, but the datacenter and the domain are now %s. Keep the former ones. To start anew, delete that Secret and the servers' volumes." $name $certified $domain) }}
  {{- end }}
{{- end }}
{{- $data := $present.data }}
{{- if not $data }}
  {{- with include "tribune.leftVolume" . | fromYaml }}
    {{- fail (printf "The volume %s exists, but the Secret %s does not, and new secrets would not match its data. Restore that Secret, or install a release with another name." .metadata.name $name) }}
  {{- end }}
  {{- $days := 3650 }}
  {{- $servers := include "tribune.serviceHosts" (dict "root" . "services" (list "" "-server" "-catalog-api" "-replicas")) | fromYamlArray }}
  {{- $servers = concat (list (print "server." $domain) "localhost") $servers }}
  {{- $clients := include "tribune.serviceHosts" (dict "root" . "services" (list "-client")) | fromYamlArray }}
  {{- $clients = prepend $clients (print "client." $domain) }}
  {{- $ca := genCAWithKey "Tribune Agent CA" $days (genPrivateKey "ecdsa") }}
  {{- $server := genSignedCertWithKey (first $servers) (list "127.0.0.1") $servers $days $ca (genPrivateKey "ecdsa") }}
  {{- $client := genSignedCertWithKey (first $clients) nil $clients $days $ca (genPrivateKey "ecdsa") }}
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
    {{- if $isSecure }}
    tribune/domain: {{ $domain }}
    {{- end }}
# A tool that only renders the chart generates new secrets each time, which must never replace these.
immutable: true
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}
