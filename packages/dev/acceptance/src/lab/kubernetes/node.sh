#!/bin/bash
# `node.sh boot DISK NAME ADDRESS POD_NETWORK` starts a node in the sandbox in which it runs.
# `node.sh load DISK "NAME,NAME=ARCHIVE"...` puts images on a disk.
# `node.sh copy DISK TEMPLATE` creates a disk with the images of another.
set -euo pipefail
action=$1 disk=$2
shift 2
start() { setsid "$@" &>> "$1.log" < /dev/null & }

start_containerd() {
  mkdir -p "$disk"/{lib,log,cni}
  cd "$disk"
  mount --bind lib /var/lib
  mount --bind log /var/log
  mount --make-rshared /
  cat > containerd.toml << END
version = 2
disabled_plugins = ["io.containerd.snapshotter.v1.aufs", "io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "lab/system:1"
restrict_oom_score_adj = true
disable_apparmor = true
# This is the default since containerd 2.
enable_unprivileged_icmp = true
cni = { bin_dir = "$DEBIAN_FILES/usr/lib/cni", conf_dir = "$disk/cni" }
END
  start containerd --config containerd.toml
  # ctr waits for a missing socket, but fails at once if the socket exists and does not listen yet.
  timeout 2m bash -c 'until ctr version; do sleep 0.2; done'
}

# The files of images never change, so disks share them. Each needs databases of its own.
copy() {
  mkdir -p "$disk"
  cd "$1"
  cp --archive --link lib "$disk" 2> /dev/null || cp --archive lib "$disk"
  cp --remove-destination --parents lib/containerd/*/*.db "$disk"
}

load() {
  start_containerd
  for image; do
    IFS=, read -ra names <<< "${image%%=*}"
    ctr --namespace k8s.io images import "${image#*=}"
    ctr --namespace k8s.io images tag docker.io/lab/imported:latest "${names[@]}"
  done
}

# The kubelet insists on these settings of the kernel. It reads them from ordinary files here, so the machine keeps its own.
cover_kernel_settings() {
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" > "$file"
    mount --bind -o ro "$file" "/proc/sys/${setting%=*}"
  done
}

boot() {
  local name=$1 address=$2 pods=$3
  hostname "$name"
  # On a busy machine, all pods of a node together would otherwise get the CPU time of one process.
  for weight in /sys/fs/cgroup/cpu*/cpu.shares; do echo 6144 > "$weight"; done
  ip link set eth0 up
  ip address add "$address/24" dev eth0
  ip route add 10.0.0.0/8 via "$NODES.1"
  echo 1 | tee /proc/sys/net/{ipv4/ip_forward,bridge/bridge-nf-call-iptables}
  cover_kernel_settings
  mkdir -p "$disk/cni"
  cat > "$disk/cni/lab.conflist" << END
{ "cniVersion": "1.0.0", "name": "lab", "plugins": [
  { "type": "bridge", "isDefaultGateway": true, "hairpinMode": true, "ipam": { "type": "host-local", "subnet": "$pods" } }] }
END
  start_containerd
  cat > kubelet.yaml << END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
featureGates: { KubeletInUserNamespace: true }
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
failSwapOn: false
oomScoreAdj: 0
cpuCFSQuota: false
volumePluginDir: /var/lib/plugins
clusterDNS: [$SERVICES.10]
clusterDomain: cluster.local
resolvConf: /dev/null
evictionHard: { memory.available: 100Mi }
imageGCHighThresholdPercent: 100
localStorageCapacityIsolation: false
END
  start kubelet --config=kubelet.yaml --kubeconfig="$KUBECONFIG" --node-ip="$address"
  start kube-proxy --kubeconfig="$KUBECONFIG" --cluster-cidr="$pods" --oom-score-adj=0 --conntrack-max-per-core=0 \
    --conntrack-min=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
}

"$action" "$@"
