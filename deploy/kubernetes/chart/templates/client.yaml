{{- if .Values.client.enabled }}
{{- $name := printf "%s-client" .Release.Name }}
{{- $ports := dict "grpc" 8502 }}
{{- $config := dict "server" false "datacenter" .Values.datacenter "client_addr" "0.0.0.0" "ports" $ports "retry_interval" "5s" }}
{{- if .Values.tls.enabled }}{{ $config = mergeOverwrite $config (include "tribune.clientTls" . | fromYaml) }}{{ end }}
{{- $config = mergeOverwrite $config (deepCopy .Values.client.config) }}
{{- $keepsData := .Values.client.dataHostPath }}
{{- if $keepsData }}
# The hook before a pod's end reads the DaemonSet, and nothing else.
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
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }} }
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
      # Kubernetes creates the directory for root.
      initContainers:
        - name: own-data
          image: {{ include "tribune.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [chown, "1000:1000", /tribune/data]
          securityContext:
            runAsNonRoot: false
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL], add: [CHOWN] }
          volumeMounts:
            - { name: data, mountPath: /tribune/data }
      {{- end }}
      containers:
        - name: agent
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
            {{- end }}
          {{- include "tribune.container" . | nindent 10 }}
          {{- if $keepsData }}
            - { name: api, mountPath: /tribune/api, readOnly: true }
          lifecycle:
            preStop:
              exec:
                command:
                  - node
                  - -e
                  - |
                    {{- .Files.Get "files/pre-stop.js" | trim | nindent 20 }}
                  - /tribune/api
                  - /apis/apps/v1/namespaces/{{ .Release.Namespace }}/daemonsets/{{ $name }}
                  - "1"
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
        - name: data
          hostPath: { path: {{ $keepsData | quote }}, type: DirectoryOrCreate }
        {{- else }}
        # Applications register again when their agent is new.
        - name: data
          emptyDir: {}
        {{- end }}
{{- end }}
