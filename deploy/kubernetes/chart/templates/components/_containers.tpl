{{/* Each `kind` of component can read only the secrets that it needs. */}}
{{- define "tribune.componentVolumes" -}}
{{- $isGateway := eq .kind "dns-gateway" }}
{{- $keys := ternary (list "gateway.json") (list "gateway.json" "pieces.json" "gossip.json") $isGateway }}
{{- if eq .kind "raft-core" }}{{ $keys = concat $keys (list "tokens.json" "management.json") }}{{ end }}
{{- $certificate := ternary "client" "server" $isGateway -}}
- name: {{ .kind }}-config
  projected:
    sources:
      - configMap:
          name: {{ include "tribune.configMapName" (dict "root" .root "name" .configMap) }}
      {{- include "tribune.secretFiles" (dict "root" .root "keys" $keys) | nindent 6 }}
      {{- if and .root.Values.configSecret (not $isGateway) }}
      - secret:
          name: {{ .root.Values.configSecret }}
      {{- end }}
- name: {{ .kind }}-tls
  {{- include "tribune.certificateFiles" (dict "root" .root "certificate" $certificate) | nindent 2 }}
{{- end }}

{{- define "tribune.componentPorts" -}}
raft-core:
  admin: 8310
  others: [{ name: rpc, containerPort: 8300 }, { name: owner, containerPort: 8309 }]
gossip:
  admin: 8312
  others: [{ name: gossip, containerPort: 8301 }, { name: gossip-udp, containerPort: 8301, protocol: UDP }]
health-runner:
  admin: 8322
  others: [{ name: health-runner, containerPort: 8321 }]
catalog-api:
  admin: 8505
  others:
    {{- include "tribune.apiContainerPorts" (dict "root" . "hasTls" true) | trim | nindent 4 }}
dns-gateway:
  admin: 8601
  others: [{ name: dns, containerPort: 8600, protocol: UDP }, { name: dns-tcp, containerPort: 8600 }]
{{- end }}

{{/*
Kubernetes takes only the deleted pod out of the Services, but a server's catalog-api is in another one. The server therefore
opens a port before it stops, for long enough that the readiness probe of its catalog-api fails and kube-proxy follows.
*/}}
{{- define "tribune.announceStop" -}}
node -e 'net.createServer((socket) => socket.destroy()).listen(8319); setTimeout(process.exit, 15000)'
{{- end }}

{{- define "tribune.readyUnlessStopping" -}}
exec:
  command:
    - bash
    - -ec
    - |
      {{ .findOwner }}
      if timeout 1 bash -c ": < /dev/tcp/$owner/8319" 2> /dev/null; then echo 'its server is stopping'; exit 1; fi
      exec 3<> /dev/tcp/127.0.0.1/{{ .port }}
      printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3
      read -r _ status _ <&3
      tail -n 1 <&3
      test "$status" = 200
{{- end }}

{{/*
The container of a `kind` of component. Its command works in the agent's image and in the component's own.
`findOwner` is a shell command that sets `owner` to the host of raft-core. A replica has none.
*/}}
{{- define "tribune.component" -}}
{{- $values := index .root.Values.components .kind | default dict }}
{{- $ports := index (include "tribune.componentPorts" .root | fromYaml) .kind -}}
name: {{ .kind }}
{{ include "tribune.container" (dict "root" .root "role" .role "image" $values.image) }}
command:
  {{- with .findOwner }}
  - sh
  - -ec
  - |
    {{ . }}
    exec "$@" -hcl="pieces { owner = \"$owner:8309\" }"
  - sh
  {{- end }}
  - init.sh
  - tribune
  - agent
  - -pieces={{ .kind }}
  - -config-dir=/tribune/config
  - -bind=$(POD_IP)
env:
  - name: POD_IP
    valueFrom:
      fieldRef: { fieldPath: status.podIP }
  - name: POD_NAME
    valueFrom:
      fieldRef: { fieldPath: metadata.name }
  - { name: TRIBUNE_ADMIN_ADDRESS, value: "0.0.0.0:{{ $ports.admin }}" }
  # The containers of a pod would share the image's socket.
  - { name: TRIBUNE_ADMIN_SOCKET, value: "" }
ports:
  {{- toYaml $ports.others | nindent 2 }}
startupProbe:
  httpGet: { path: /healthz, port: {{ $ports.admin }} }
  periodSeconds: 1
  failureThreshold: 600
livenessProbe:
  httpGet: { path: /healthz, port: {{ $ports.admin }} }
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  {{- if and .findOwner (eq .kind "catalog-api") }}
  {{- include "tribune.readyUnlessStopping" (dict "findOwner" .findOwner "port" $ports.admin) | nindent 2 }}
  {{- else }}
  httpGet: { path: /readyz, port: {{ $ports.admin }} }
  {{- end }}
  periodSeconds: 2
  timeoutSeconds: 3
resources:
  {{- $values.resources | default .role.resources | toYaml | nindent 2 }}
volumeMounts:
  - { name: {{ .kind }}-config, mountPath: /tribune/config, readOnly: true }
  - { name: {{ .kind }}-tls, mountPath: /tribune/tls, readOnly: true }
{{- end }}
