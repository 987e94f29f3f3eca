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

# build PATH JAVA_HOME COMMAND
build() { unshare --mount --uts bash "$0" build_step "$@"; }

build_step() {
  hostname builder
  write hosts '127.0.0.1 localhost builder'
  mount_system $state/image
  mount -t tmpfs tmpfs $state/image/tmp
  chroot $state/image env -i PATH="$1" JAVA_HOME="$2" /bin/sh -c "$3"
}

# save_layer FILE, load_layer FILE: the installation, with the times that its cache depends on.
save_layer() { tar -C $state/image -cf "$1" opt/starling; }
load_layer() { tar -C $state/image -xpf "$1"; }

# mount_system ROOT: what a container engine adds to an image.
mount_system() {
  mount -t proc proc "$1/proc"
  mount --bind -o ro /sys "$1/sys"
  mount --bind -o ro $state/hosts "$1/etc/hosts"
  mount -t tmpfs -o mode=755 tmpfs "$1/dev"
  for device in /dev/{null,zero,random,urandom}; do
    touch "$1$device"
    mount --bind "$device" "$1$device"
  done
}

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
  mount_system $root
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
