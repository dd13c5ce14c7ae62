#!/bin/bash
# `host.sh ACTION NAME ...` creates, boots or enters a host. It runs in the directory of a sandbox.
set -euo pipefail
action=$1 name=$2
shift 2
own=$PWD/hosts/$name
cgroup=/sys/fs/cgroup/unified/$name
[ -d /sys/fs/cgroup/unified ] || cgroup=/sys/fs/cgroup/$name
# No namespace confines these capabilities.
confined=(setpriv --bounding-set=-sys_module,-sys_time,-sys_rawio,-syslog,-audit_control,-audit_read,-mac_admin,-wake_alarm)

# The argument is the address of the host.
create() {
  mkdir -p "$own"
  mount -t tmpfs -o size=4g,mode=755 none "$own"
  mkdir "$own"/{upper,work,root}
  mount -t overlay -o "lowerdir=$PWD/base,upperdir=$own/upper,workdir=$own/work" none "$own/root"
  echo "$name" > "$own/root/etc/hostname"
  tr -d - < /proc/sys/kernel/random/uuid > "$own/root/etc/machine-id"
  truncate --size=0 "$own"/root/etc/{resolv.conf,hosts}
  install -D -m 600 ssh-key "$own/root/root/.ssh/id_ed25519"
  echo "export TRIBUNE_CLOUD_METADATA=off CHECKPOINT_DISABLE=1" > "$own/root/root/.exports"
  echo "DefaultEnvironment=TRIBUNE_CLOUD_METADATA=off CHECKPOINT_DISABLE=1" >> "$own/root/etc/systemd/system.conf"
  install -m 600 ssh-key.pub "$own/root/root/.ssh/authorized_keys"
  printf 'StrictHostKeyChecking accept-new\nLogLevel ERROR\n' > "$own/root/root/.ssh/config"
  rm -f "$own"/root/etc/systemd/system/{timers.target.wants/*,multi-user.target.wants/prometheus.service}
  for unit in console-getty.service getty.target systemd-binfmt.service proc-sys-fs-binfmt_misc.automount \
    dev-hugepages.mount systemd-pstore.service; do
    ln -s /dev/null "$own/root/etc/systemd/system/$unit"
  done
  ip netns add "$name"
  ip link add name "$name" up master lan type veth peer name eth0 netns "$name"
  ip -n "$name" address add "$1/24" dev eth0
  ip -n "$name" link set eth0 up
}

# Returns when the host has shut down.
boot() {
  [ ! -d "$cgroup" ] || find "$cgroup" -depth -type d -delete
  mkdir "$cgroup"
  exec nsenter --net="/run/netns/$name" unshare --mount --pid --uts --ipc --kill-child bash "$0" init "$name"
}

init() {
  [ $$ = 1 ]
  read -r outer_pid _ < /proc/self/stat
  echo "$outer_pid" > "$own/pid"
  echo 1 > "$cgroup/cgroup.procs"
  mount --rbind shared "$own/root/mnt"
  mount -o remount,bind,ro "$own/root/mnt"
  mount --bind -o ro names "$own/root/etc/hosts"
  cd "$own/root"
  mount -t proc none proc
  mount --bind proc/sys proc/sys
  mount --bind proc/sys/net proc/sys/net
  mount -o remount,bind,ro proc/sys
  mount -t sysfs -o ro none sys
  mount -t tmpfs -o mode=755 none dev
  cp -a /dev/{null,zero,full,random,urandom,tty} dev
  mkdir dev/pts
  mount -t devpts -o newinstance,ptmxmode=666 none dev/pts
  ln -s pts/ptmx dev/ptmx
  pivot_root . media
  umount --lazy /media
  exec env -i container=lab unshare --cgroup sh -ec \
    'mount -t cgroup2 none /sys/fs/cgroup; mount --make-rshared /; exec "$@"' sh "${confined[@]}" /lib/systemd/systemd
}

enter() {
  pid=$(< "$own/pid")
  # Before systemd runs, a command would still find the machine's own root.
  [ "$(< "/proc/$pid/comm")" = systemd ]
  exec nsenter --target "$pid" --net --mount --pid --uts --ipc --cgroup \
    env -i HOME=/root LANG=C.UTF-8 PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin "${confined[@]}" "$@" < /dev/null
}

"$action" "$@"
