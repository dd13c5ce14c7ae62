{{/*
The containers and volumes of a gateway's pod with `dns.replacement`, as docs/reference/dns-gateway.md describes them.
Their names differ from those of Tribune's gateway, so that an upgrade replaces them and merges nothing.
*/}}
{{- define "tribune.replacementGateway" -}}
{{- if semverCompare "<1.30.0-0" .Capabilities.KubeVersion.Version }}{{ fail "dns.replacement needs Kubernetes 1.30 or later" }}{{ end }}
{{- $given := .Values.dns.replacement }}
{{- $config := include "tribune.serverConfig" . | fromJson }}
{{- $domain := $config.domain | default "consul" | trimSuffix "." }}
{{- $usesTls := ge (int (include "tribune.tlsStage" .)) 2 }}
{{- $generated := "" }}
{{- if include "tribune.hasSecrets" . }}{{ $generated = include "tribune.secretName" . }}{{ end }}
{{- $files := list }}
{{- with $given.tokenSecret | default $generated }}{{ $files = append $files (list "DNS_TOKEN" . "dns.token") }}{{ end }}
{{- if $usesTls }}{{ $files = append $files (list "TLS_CA" ($generated | default .Values.tls.secret) "ca.crt") }}{{ end }}
{{- with $generated }}{{ $files = concat $files (list (list "TLS_CERT" . "client.crt") (list "TLS_KEY" . "client.key")) }}{{ end -}}
containers:
  - name: replacement
    image: {{ $given.image }}
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    securityContext:
      {{- (include "tribune.podSettings" (dict "root" . "role" .Values.dns) | fromYaml).securityContext | toYaml | nindent 6 }}
    env:
      - { name: TRIBUNE_CATALOG_ADDRESS, value: "{{ .Release.Name }}:{{ ternary 8503 8502 $usesTls }}" }
      - { name: TRIBUNE_DNS_ADDRESS, value: "0.0.0.0:8600" }
      - { name: TRIBUNE_ADMIN_ADDRESS, value: "0.0.0.0:8601" }
      - { name: TRIBUNE_DOMAIN, value: {{ quote $domain }} }
      - { name: TRIBUNE_DATACENTER, value: {{ quote $config.datacenter }} }
      - { name: TRIBUNE_TLS_SERVER_NAME, value: "server.{{ include "tribune.certificateDomain" . }}" }
      {{- range $files }}
      - { name: TRIBUNE_{{ first . }}_FILE, value: /tribune/secrets/{{ last . }} }
      {{- end }}
    ports:
      - { name: dns, containerPort: 8600, protocol: UDP }
      - { name: dns-tcp, containerPort: 8600 }
    readinessProbe:
      httpGet: { path: /readyz, port: 8601 }
      periodSeconds: 2
      timeoutSeconds: 3
    # The pod serves until it has left the Service. The image may have no shell.
    lifecycle:
      preStop:
        sleep: { seconds: 5 }
    resources:
      {{- $given.resources | default dict | toYaml | nindent 6 }}
{{- with $files }}
    volumeMounts:
      - { name: secrets, mountPath: /tribune/secrets, readOnly: true }
volumes:
  - name: secrets
    projected:
      defaultMode: 0440
      sources:
        {{- range . }}
        - secret: { name: {{ index . 1 }}, items: [{ key: {{ last . }}, path: {{ last . }} }] }
        {{- end }}
{{- end }}
{{- end }}
