{{- if .Values.client.enabled }}
{{- $name := printf "%s-client" .Release.Name }}
{{- $ports := dict "grpc" 8502 }}
{{- $config := dict "server" false "datacenter" .Values.datacenter "client_addr" "0.0.0.0" "ports" $ports "retry_interval" "5s" }}
{{- $usesTls := ge (int (include "tribune.tlsStage" .)) 2 }}
{{- if $usesTls }}{{ $config = mergeOverwrite $config (include "tribune.clientTls" . | fromYaml) }}{{ end }}
{{- $hasSecrets := include "tribune.hasSecrets" . }}
{{- if $hasSecrets }}{{ $config = mergeOverwrite $config (include "tribune.defaultDeny" . | fromYaml) }}{{ end }}
{{- $isSecure := include "tribune.isSecure" . }}
{{- if $isSecure }}{{ $config = mergeOverwrite $config (include "tribune.secureListeners" . | fromYaml) }}{{ end }}
{{- $config = mergeOverwrite $config (deepCopy .Values.client.config) }}
{{- $keepsData := eq (include "tribune.handover" .) "node" }}
{{- $pod := dict "root" . "role" .Values.client "probed" (include "tribune.probedPort" .) }}
{{- $api := dict "root" . "hasTls" false }}
{{- if $keepsData }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-handover
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
data:
  {{- (.Files.Glob "files/{run-client,node-handover,relay}.js").AsConfig | nindent 2 }}
---
# A client pod and its successor find each other here. It never leads to another node.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-handover
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  internalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    {{- include "tribune.selector" . | nindent 4 }}
    app.kubernetes.io/component: client
  ports:
    - { name: handover, port: 8309, targetPort: handover }
---
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tribune.configMapName" (dict "root" . "name" $name) }}
  annotations:
    {{- include "tribune.prunedLast" . | nindent 4 }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
data:
  agent.json: |
    {{- toPrettyJson $config | nindent 4 }}
---
# Leads to the agent on the caller's node only: an application registers its services with that one.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  internalTrafficPolicy: Local
  selector:
    {{- include "tribune.selector" . | nindent 4 }}
    app.kubernetes.io/component: client
  ports:
    {{- include "tribune.apiServicePorts" $api | trim | nindent 4 }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  {{- if $keepsData }}
  # The new pod starts beside the old one, and takes its data.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  {{- end }}
  selector:
    matchLabels:
      {{- include "tribune.workloadLabels" (dict "root" . "component" "client") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "tribune.workloadLabels" (dict "root" . "component" "client") | nindent 8 }}
      annotations:
        checksum/config: {{ toJson $config | sha256sum }}
        prometheus.io/scrape: "true"
        {{- include "tribune.scrapedPort" . | nindent 8 }}
    spec:
      {{- include "tribune.pod" $pod | nindent 6 }}
      containers:
        - name: agent
          {{- if $keepsData }}
          command: [init.sh, node, /tribune/handover/run-client.js]
          {{- end }}
          args:
            - agent
            - -node=$(NODE_NAME)
            - -bind=$(POD_IP)
            {{- include "tribune.join" . | nindent 12 }}
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
            - name: POD_IP
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
            {{- if $keepsData }}
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - name: DAEMON_SET
              value: {{ $name }}
            {{- if $isSecure }}
            - name: RELAY_CERTIFICATES
              value: /tribune/tls
            {{- end }}
            {{- end }}
          {{- include "tribune.agentContainer" $pod | nindent 10 }}
          {{- if $keepsData }}
            - { name: handover, mountPath: /tribune/handover, readOnly: true }
          {{- end }}
          # The agent must reach a server once. After that it stays in the Services without one, and serves its stored answers.
          startupProbe:
            exec:
              # An image may lack curl, and starting Node each second would slow the agent's start.
              command:
                - bash
                - -ec
                - |
                  test -e /tribune/data/has-connected && exit
                  exec 3<> "/dev/tcp/{{ if $isSecure }}127.0.0.1{{ else }}$POD_IP{{ end }}/8500"
                  printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3
                  tail -n 1 <&3 | { read -r state; echo "$state"; test "$state" = ready; }
                  touch /tribune/data/has-connected
            periodSeconds: 1
            timeoutSeconds: 10
            failureThreshold: 600
          readinessProbe:
            httpGet: { path: /healthz, {{ $pod.probed }} }
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 10
          ports:
            {{- include "tribune.ports" $api | nindent 12 }}
            {{- if $keepsData }}
            - { name: handover, containerPort: 8309 }
            {{- end }}
          resources:
            {{- toYaml .Values.client.resources | nindent 12 }}
      volumes:
        {{- include "tribune.configVolume" (dict "root" . "name" $name "keys" (list "gossip.json" "tokens.json")) | nindent 8 }}
        {{- if $isSecure }}
        - name: tls
          {{- include "tribune.certificateFiles" (dict "root" . "certificate" "client") | nindent 10 }}
        {{- else if include "tribune.hasTls" . }}
        - name: tls
          secret: { secretName: {{ if $hasSecrets }}{{ include "tribune.secretName" . }}{{ else }}{{ .Values.tls.secret }}{{ end }}, items: [{ key: ca.crt, path: ca.crt }] }
        {{- end }}
        - name: data
          emptyDir: {}
        {{- if $keepsData }}
        - name: handover
          configMap: { name: {{ $name }}-handover }
        {{- end }}
{{- end }}
