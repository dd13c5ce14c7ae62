# An installation keeps its mode for good:
#   secure   TLS, default-deny ACLs and a gossip key. Other pods reach the API only with TLS.
#   manual   HTTP and gRPC are open in plain text, and `tls`, `configSecret` and `components` decide the rest.
# If empty, a new installation is secure, and an existing one stays as it is. Tools that only render the chart must set it.
mode: ""

# Name of your own Secret with the keys that the README lists. If empty, the chart generates RELEASE-secrets.
secret: ""

image:
  repository: tribune/agent
  # The chart's appVersion if empty.
  tag: ""
  pullPolicy: IfNotPresent

# These six settings apply to all pods. Under `server`, `client` or `dns`, they apply to those pods only.
# The maps are merged into the defaults in templates/_pods.tpl, and the value "" removes a default.
# For example `[{ name: registry-login }]`.
imagePullSecrets: []
# By default, the pods run on any Linux node.
nodeSelector: {}
tolerations: []
# By default, the user and group are 1000. OpenShift assigns its own: `{ runAsUser: "", runAsGroup: "", fsGroup: "" }`.
podSecurityContext: {}
# By default, the containers have no capabilities, and a read-only root file system.
securityContext: {}
serviceAccount:
  # An existing account, or `default` if empty.
  name: ""
  # Mounts the account's token, as Vault's `kubernetes` login needs it on the servers.
  automount: false

datacenter: dc1

# Name of a Secret whose files (*.hcl, *.json) are further configuration of all agents.
configSecret: ""

# These apply to `mode: manual`.
tls:
  # Encrypts and authenticates everything between agents, and adds HTTPS (8501) and gRPC with TLS (8503). HTTP on 8500 stays, for the probes.
  enabled: false
  # A running cluster passes these stages one upgrade at a time. 1: servers accept TLS. 2: all agents use it. 3: servers demand it.
  stage: 3
  # Name of a Secret with the servers' certificate for `server.DATACENTER.consul`, as cert-manager writes it: ca.crt, tls.crt, tls.key.
  # Client agents get only ca.crt, and their certificates from the servers.
  secret: tribune-tls

server:
  # 1, 3 or 5. The README has the steps for lowering it.
  replicas: 3
  # Further options of the configuration file, for example `log_level: debug`, or for more processors than two
  # `pieces: { catalog-api: { instances: auto } }`.
  config: {}
  # true: two servers never run on the same node. false: they can if there is no other node.
  requireSeparateNodes: true
  storage:
    size: 10Gi
    # The cluster's default if empty. Use local or network SSDs: every write waits for the disk.
    storageClassName: ""
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1Gi }

# Runs each component of the servers in its own container, with TLS, gossip encryption, default-deny ACLs and the web UI.
components:
  # This is chosen when the release is installed. `tls` stays disabled, because the certificates are in the Secret above.
  enabled: false
  # The same as `secret` above.
  secret: ""
  # Each `image` overrides fields of the one above, for example `{ repository: tribune/gossip, tag: 1.2.3 }`.
  # raft-core has `server.resources`.
  raft-core:
    image: {}
  gossip:
    image: {}
    resources:
      requests: { cpu: 50m, memory: 96Mi }
      limits: { memory: 256Mi }
  health-runner:
    image: {}
    resources:
      requests: { cpu: 50m, memory: 96Mi }
      limits: { memory: 384Mi }
  catalog-api:
    image: {}
    # Each server has one. These further pods belong to no server, and have the Service RELEASE-replicas.
    replicas: 0
    resources:
      requests: { cpu: 100m, memory: 256Mi }
      limits: { memory: 1Gi }
  dns-gateway:
    image: {}
    resources:
      requests: { cpu: 50m, memory: 96Mi }
      limits: { memory: 256Mi }

# An agent on each node, for applications that register services and checks. They reach the one on their node as `tribune-client`.
client:
  enabled: false
  # How a node's registrations and sessions get to its next pod in an upgrade:
  #   node    directly from the old pod, which runs beside the new one for some seconds
  #   none    not at all, so applications must register again
  # If empty, it is `node` for new client agents, and an upgrade keeps what the existing ones do.
  handover: ""
  config: {}
  tolerations: []
  resources:
    requests: { cpu: 50m, memory: 192Mi }
    limits: { memory: 384Mi }

dns:
  # Pods that only answer DNS, beside the agents. With `components.enabled`, the servers have no DNS port, and 0 means two.
  gateways: 0
  # Runs another program that meets the DNS gateway contract in those pods.
  replacement:
    # Its image with the tag. If empty, the pods run Tribune's gateway.
    image: ""
    # Name of a Secret with its ACL token in the key `dns.token`. In the secure mode and with `components.enabled`, the default is the Secret above.
    tokenSecret: ""
    resources:
      requests: { cpu: 50m, memory: 96Mi }
      limits: { memory: 256Mi }
  # A free address of the cluster's service network; chosen by Kubernetes if empty.
  clusterIP: ""
  # Creates the ConfigMap `coredns-custom` in kube-system, which some distributions import. Needs clusterIP.
  coredns: false
