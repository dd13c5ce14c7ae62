#!/bin/bash
# `sandbox.sh keep DIRECTORY` holds a sandbox until its standard input closes, and then removes it.
# `sandbox.sh enter DIRECTORY COMMAND...` runs a command in it.
set -euo pipefail
action=$1 directory=$2
shift 2

# Prints where a hierarchy of /proc/self/cgroup is mounted. That of cgroup v2 has no name.
mount_point() {
  if [ "$(wc -l < /proc/self/cgroup)" = 1 ]; then echo /sys/fs/cgroup; return; fi
  local name=${1#name=}
  echo "/sys/fs/cgroup/${name:-unified}"
}

create_cgroup() {
  mkdir "$1"
  # In cgroup v1, a new cpuset has no CPUs and admits no process.
  if [ -e "$1/tasks" ] && [ -e "$1/cpuset.cpus" ]; then
    for file in cpuset.cpus cpuset.mems; do cat "$1/../$file" > "$1/$file"; done
  fi
}

join_cgroups() {
  while read -r group; do echo "$BASHPID" > "$group/$1/cgroup.procs"; done < "$directory/cgroups"
}

clean_up() {
  while read -r group; do
    for _ in $(seq 300); do find "$group" -depth -type d -delete 2> /dev/null && break || sleep 0.1; done
  done < "$directory/cgroups"
  rm -rf --one-file-system "$directory"
}

keep() {
  touch "$directory/cgroups"
  trap clean_up EXIT
  while IFS=: read -r _ name path; do
    group=$(mount_point "$name")$path/${directory##*/}
    create_cgroup "$group"
    echo "$group" >> "$directory/cgroups"
    # In cgroup v2, a group with processes cannot pass controllers on, so the sandbox's own commands run in a leaf.
    create_cgroup "$group/commands"
  done < /proc/self/cgroup
  (
    join_cgroups .
    exec unshare --cgroup bash "$0" isolate "$directory"
  )
}

isolate() {
  join_cgroups commands
  exec unshare --net --mount --pid --uts --ipc --kill-child bash "$0" init "$directory"
}

# This is process 1 of the sandbox. When it ends, the kernel ends all others, and with them the mounts and the network.
init() {
  [ $$ = 1 ]
  read -r outer_pid _ < /proc/self/stat
  mount -t proc none /proc
  mount --bind /proc/sys /proc/sys
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,ro /proc/sys
  mount -t tmpfs none /run
  mount -t sysfs -o ro none /sys
  mount -t tmpfs none /sys/fs/cgroup
  while IFS=: read -r _ name _; do
    point=$(mount_point "$name")
    mkdir -p "$point"
    if [ -z "$name" ]; then mount -t cgroup2 none "$point"; else mount -t cgroup -o "${name/name=/none,name=}" none "$point"; fi
  done < /proc/self/cgroup
  ip link set lo up
  echo "$outer_pid" > "$directory/pid"
  echo started
  # While it waits for a command, the shell also reaps orphans.
  cat > /dev/null
}

enter() {
  join_cgroups commands
  # nsenter would keep a working directory that belongs to the machine's mounts.
  exec nsenter --target "$(< "$directory/pid")" --net --mount --pid --uts --ipc --cgroup env -C "$directory" "$@"
}

"$action" "$@"
