#!/usr/bin/env bash
# Runs container command lines as processes, in namespaces that have no route to the machine's network.
# The first argument names one of the functions below. See Sandbox.java.
set -euo pipefail
state=/run/sandbox

# Becomes process 1 of the sandbox and prints its outer process id. When stdin closes, everything in it ends.
hold() {
  read -r pid _ </proc/self/stat
  mount -t proc proc /proc
  mount -t tmpfs tmpfs /run
  mkdir -p $state/{volumes,image/{dev,etc,proc,sys,tmp,opt/java/openjdk}}
  ip link set lo up
  ip link add name bridge0 type bridge
  ip address add 192.0.2.254/24 dev bridge0
  ip link set bridge0 up

  cd $state/image
  shopt -s nullglob
  cp -a /etc/ld.so.cache /etc/java* etc/
  echo 'hosts: files' >etc/nsswitch.conf
  touch etc/hosts $state/hosts
  echo "$pid"
  cat >/dev/null
}

# base JDK: this machine's programs and JDK stand in for the base image.
base() {
  for directory in /usr /bin /sbin /lib*; do
    mount --mkdir --bind -o ro "$directory" "$state/image$directory"
  done
  mount --bind -o ro "$1" $state/image/opt/java/openjdk
}

# copy SOURCE TARGET
copy() {
  mkdir -p "$(dirname "$state/image$2")"
  cp -R --preserve=mode "$1" "$state/image$2"
}

# build COMMAND
build() { chroot $state/image /bin/sh -c "$1"; }

# volume NAME OWNER MODE
volume() { install -d -o "${2%:*}" -g "${2#*:}" -m "$3" "$state/volumes/$1"; }

# volume_from_image NAME PATH
volume_from_image() { cp -a "$state/image$2" "$state/volumes/$1"; }

# write PATH TEXT
write() { printf '%s\n' "$2" >"$state/$1"; }

# start NUMBER HOSTNAME USER DIRECTORY VOLUME:TARGET:OPTIONS... -- VARIABLE=VALUE... COMMAND...
start() {
  ip netns add "host$1"
  ip link add name "veth$1" type veth peer name eth0 netns "host$1"
  ip link set "veth$1" master bridge0 up
  ip -n "host$1" address add "192.0.2.$1/24" dev eth0
  ip -n "host$1" link set eth0 up
  ip -n "host$1" link set lo up
  exec ip netns exec "host$1" unshare --uts --pid --fork bash "$0" confine "$@"
}

confine() {
  local root=$state/image user=$3 directory=$4
  read -r pid _ </proc/self/stat
  echo "$pid" >"$state/host$1.pid"
  hostname "$2"
  shift 4

  mount --rbind $root $root
  mount -t proc proc $root/proc
  mount --bind -o ro /sys $root/sys
  mount --bind -o ro $state/hosts $root/etc/hosts
  mount -t tmpfs -o mode=755 tmpfs $root/dev
  for device in /dev/{null,zero,random,urandom}; do
    touch "$root$device"
    mount --bind "$device" "$root$device"
  done
  while [ "$1" != -- ]; do
    IFS=: read -r name target options <<<"$1"
    mount --mkdir --bind -o "$options" "$state/volumes/$name" "$root$target"
    shift
  done
  shift
  mount -o remount,bind,ro $root
  exec chroot $root setpriv --reuid "${user%:*}" --regid "${user#*:}" --clear-groups --no-new-privs \
    --bounding-set -all env -i --chdir "$directory" "$@"
}

# inside NUMBER USER VARIABLE=VALUE... COMMAND...
inside() {
  exec nsenter --target "$(cat "$state/host$1.pid")" --mount --net --uts --pid --root --wd \
    --setuid "${2%:*}" --setgid "${2#*:}" env -i "${@:3}"
}

# terminate NUMBER
terminate() { kill -TERM "$(cat "$state/host$1.pid")"; }

# client COMMAND...
client() { exec env -i PATH="$PATH" "$@"; }

# verify_unit FILE: systemd-analyze checks that the unit's program is installed.
verify_unit() {
  mount --bind $state/image/opt /opt
  systemd-analyze verify --recursive-errors=no "$1"
  systemd-analyze security --offline=yes --threshold=20 "$1" >/dev/null
}

umask 022
"$@"
