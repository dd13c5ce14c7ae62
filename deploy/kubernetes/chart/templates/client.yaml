{{- if .Values.client.enabled }}
{{- $name := printf "%s-client" .Release.Name }}
{{- $ports := dict "grpc" 8502 }}
{{- $config := dict "server" false "datacenter" .Values.datacenter "client_addr" "0.0.0.0" "ports" $ports "retry_interval" "5s" }}
{{- if .Values.tls.enabled }}{{ $config = mergeOverwrite $config (include "tribune.clientTls" . | fromYaml) }}{{ end }}
{{- $config = mergeOverwrite $config (deepCopy .Values.client.config) }}
{{- $keepsData := not .Values.client.ephemeral }}
{{- /* Without a choice, an upgrade adds no Role to a release that has none: its installer may not be allowed to create one. */}}
{{- if and .Release.IsUpgrade (kindIs "invalid" .Values.client.ephemeral) }}
{{- with lookup "apps/v1" "DaemonSet" .Release.Namespace $name }}
{{- $keepsData = eq (dig "spec" "template" "spec" "serviceAccountName" "" .) $name }}
{{- end }}
{{- end }}
{{- if $keepsData }}
# A pod that is replaced leaves its data directory here for a few seconds. The pods can use no other Secret.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-handover
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
rules:
  - { apiGroups: [apps], resources: [daemonsets], resourceNames: [{{ $name }}], verbs: [get] }
  - { apiGroups: [""], resources: [secrets], resourceNames: [{{ $name }}-handover], verbs: [get, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }} }
---
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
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
    - { name: http, port: 8500, targetPort: http }
    - { name: grpc, port: 8502, targetPort: grpc }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "tribune.selector" . | nindent 6 }}
      app.kubernetes.io/component: client
  template:
    metadata:
      labels:
        {{- include "tribune.selector" . | nindent 8 }}
        app.kubernetes.io/component: client
      annotations:
        checksum/config: {{ toJson $config | sha256sum }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "8500"
    spec:
      {{- include "tribune.pod" . | nindent 6 }}
      {{- with .Values.client.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if $keepsData }}
      serviceAccountName: {{ $name }}
      {{- end }}
      containers:
        - name: agent
          {{- if $keepsData }}
          command:
            - sh
            - -c
            - |
              {{- .Files.Get "files/run-client.sh" | trim | nindent 14 }}
            - run-client.sh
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
            - name: TEMPLATE_GENERATION
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['pod-template-generation']" }
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - name: DAEMON_SET
              value: {{ $name }}
            - name: HANDOVER
              value: |
                {{- .Files.Get "files/handover.js" | trim | nindent 16 }}
            {{- end }}
          {{- include "tribune.container" . | nindent 10 }}
          {{- if $keepsData }}
            - { name: api, mountPath: /tribune/api, readOnly: true }
          {{- end }}
          ports:
            {{- include "tribune.ports" . | nindent 12 }}
          resources:
            {{- toYaml .Values.client.resources | nindent 12 }}
      volumes:
        {{- include "tribune.configVolume" (dict "root" . "name" $name) | nindent 8 }}
        {{- if .Values.tls.enabled }}
        - name: tls
          secret: { secretName: {{ .Values.tls.secret }}, items: [{ key: ca.crt, path: ca.crt }] }
        {{- end }}
        {{- if $keepsData }}
        - name: api
          projected:
            sources:
              - serviceAccountToken: { path: token }
              - configMap: { name: kube-root-ca.crt }
        {{- end }}
        - name: data
          emptyDir: {}
{{- end }}
