{{- $name := printf "%s-server" .Release.Name }}
{{- $pod := dict "root" . "role" .Values.server "probed" (include "tribune.probedPort" .) }}
{{- $api := dict "root" . "hasTls" (include "tribune.hasTls" .) }}
{{- $config := include "tribune.serverConfig" . | fromJson }}
{{- $isApart := (.Values.components).enabled }}
{{- include "tribune.checkLayout" . }}
{{- include "tribune.checkTlsChange" (dict "root" . "config" $config) }}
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
# The servers' own names. They must exist before a server is ready, because servers find each other through them.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "tribune.selector" . | nindent 4 }}
    app.kubernetes.io/component: server
  ports:
    - { name: rpc, port: 8300 }
    - { name: gossip, port: 8301 }
    - { name: gossip-udp, port: 8301, protocol: UDP }
---
# For applications: HTTP and gRPC of any server that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  selector:
    {{- include "tribune.selector" . | nindent 4 }}
    app.kubernetes.io/component: {{ if $isApart }}catalog-api{{ else }}server{{ end }}
  ports:
    {{- include "tribune.apiServicePorts" $api | trim | nindent 4 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "tribune.selector" . | nindent 6 }}
      app.kubernetes.io/component: server
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels:
    {{- include "tribune.selector" . | nindent 4 }}
spec:
  replicas: {{ .Values.server.replicas }}
  serviceName: {{ $name }}
  # No server is ready before a majority runs.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  {{- if include "tribune.isShrinking" . }}
  {{- include "tribune.checkShrinking" . }}
  # No server restarts while another one leaves.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: { partition: {{ .Values.server.replicas }} }
  {{- end }}
  selector:
    matchLabels:
      {{- include "tribune.workloadLabels" (dict "root" . "component" "server") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "tribune.workloadLabels" (dict "root" . "component" "server") | nindent 8 }}
      annotations:
        checksum/config: {{ toJson $config | sha256sum }}
        {{- if not $isApart }}
        prometheus.io/scrape: "true"
        {{- include "tribune.scrapedPort" . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "tribune.pod" $pod | nindent 6 }}
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          {{- if .Values.server.requireSeparateNodes }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "tribune.selector" . | nindent 18 }}
                  app.kubernetes.io/component: server
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "tribune.selector" . | nindent 20 }}
                    app.kubernetes.io/component: server
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "tribune.selector" . | nindent 14 }}
              app.kubernetes.io/component: server
      {{- if $isApart }}
      {{- include "tribune.serverComponents" . | nindent 6 }}
      {{- else }}
      containers:
        - name: agent
          # The node's name is the pod's, its id is in the data folder: a pod that returns with another address is the same server.
          args:
            - agent
            - -bind=$(POD_IP)
            - -bootstrap-expect={{ .Values.server.replicas }}
            {{- include "tribune.join" . | nindent 12 }}
            # The check before a `helm rollback` reads this header.
            - -hcl=http_config { response_headers { X-Tribune-Tls-Stage = "{{ include "tribune.tlsStageOf" $config }}" } }
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
          {{- include "tribune.agentContainer" $pod | nindent 10 }}
            - { name: pod, mountPath: /tribune/pod, readOnly: true }
          {{- include "tribune.readiness" $pod | nindent 10 }}
          {{- include "tribune.serverLifecycle" (dict "config" $config "drain" (include "tribune.drain" .)) | nindent 10 }}
          ports:
            {{- include "tribune.ports" $api | nindent 12 }}
            - { name: rpc, containerPort: 8300 }
          resources:
            {{- toYaml .Values.server.resources | nindent 12 }}
      volumes:
        {{- include "tribune.configVolume" (dict "root" . "name" $name "keys" (list "gossip.json" "tokens.json" "management.json")) | nindent 8 }}
        {{- if include "tribune.isSecure" . }}
        - name: tls
          {{- include "tribune.certificateFiles" (dict "root" . "certificate" "server") | nindent 10 }}
        {{- else if .Values.tls.enabled }}
        - name: tls
          secret: { secretName: {{ .Values.tls.secret }}, defaultMode: 0440 }
        {{- end }}
      {{- end }}
        - name: pod
          downwardAPI:
            items: [{ path: leave, fieldRef: { fieldPath: "metadata.annotations['tribune/leave']" } }]
  volumeClaimTemplates:
    - metadata:
        name: data
        {{- if include "tribune.isSecure" . }}
        # Kubernetes lets nobody change this, and the volumes keep it after the release is uninstalled.
        annotations: { tribune/mode: secure }
        {{- end }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.server.storage.storageClassName }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.server.storage.size }}
