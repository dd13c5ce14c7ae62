#!/bin/bash
# Starts etcd and the control plane in the current directory, and writes the administrator's kubeconfig.
# NODES and SERVICES are the first three bytes of the networks of this cluster.
set -euo pipefail
address=$NODES.1
start() { setsid "$@" &> "$1.log" < /dev/null & }

# On a busy machine, all programs of the control plane together would otherwise get the CPU time of one process.
for weight in /sys/fs/cgroup/cpu*/cpu.shares; do echo 3072 > "$weight"; done
ip link add "$BRIDGE" up type bridge
ip address add "$address/24" dev "$BRIDGE"
echo 1 > /proc/sys/net/ipv4/ip_forward

openssl req -x509 -newkey rsa:2048 -nodes -keyout api.key -out api.crt -subj /CN=api \
  -addext "subjectAltName=IP:$address,IP:$SERVICES.1,DNS:kubernetes.default.svc" 2> /dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" > tokens
kubectl config set-cluster lab --server="https://$address:6443" --certificate-authority=api.crt --embed-certs
kubectl config set-credentials admin --token="$token"
kubectl config set-context lab --cluster=lab --user=admin
kubectl config use-context lab

start etcd --data-dir etcd --unsafe-no-fsync --listen-peer-urls "http://$address:2380" \
  --listen-client-urls "http://$address:2379" --advertise-client-urls "http://$address:2379"
start kube-apiserver --etcd-servers="http://$address:2379" --bind-address="$address" --advertise-address="$address" \
  --service-cluster-ip-range="$SERVICES.0/24" --authorization-mode=RBAC --token-auth-file=tokens --allow-privileged \
  --tls-cert-file=api.crt --tls-private-key-file=api.key --kubelet-preferred-address-types=InternalIP \
  --service-account-issuer=https://kubernetes.default.svc.cluster.local --service-account-key-file=api.key \
  --service-account-signing-key-file=api.key --enable-aggregator-routing --enable-priority-and-fairness=false
timeout 300 bash -c 'until kubectl get --raw /readyz &> /dev/null; do sleep 1; done' || { tail ./*.log; exit 1; }
start kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 --root-ca-file=api.crt \
  --service-account-private-key-file=api.key --flex-volume-plugin-dir="$PWD/plugins"
start kube-scheduler --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
start kubectl proxy --unix-socket=api.sock
