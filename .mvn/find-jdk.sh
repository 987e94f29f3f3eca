# shellcheck shell=sh
# Finds a JDK that can build and run Starling, and chooses its options. The checkout's launcher and the archive's
# bin/starling both source this file.
#
#   require_jdk                 sets `jdk` to its folder and `jdk_feature` to its version (25), or says what to install and exits
#   choose_jvm_options ARGS...  after that, sets `options`, and `runs_nodes` to whether the command starts nodes
#   create_cache JAR FILE       after both, writes a start-up cache
#
# A cache is used with `-XX:AOTCache=FILE $cache_options`.

# Also the release that the tests and benchmarks run on.
java_min=25

# The JVM ignores a cache that another JDK made, or with other options, and need not log that. It does not check that the
# processor can run the machine code in a cache (JDK-8388703), so none is stored or used: an image moves between machines.
# A node's -UseTypeSpeculation implies TypeProfileLevel=0, which other commands must then share to use its cache.
cache_options="-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:TypeProfileLevel=0 -Xlog:aot=off -Xlog:cds=off"

say() { printf '%s\n' "$*" >&2; }

# Sets `feature` to the Java version of the JDK in $1 (25 for 25.0.3), or to 0 if it is none. Reads a file rather than
# start a JVM for each candidate. A runtime without a compiler does not count: the store needs the compiler's module.
read_feature() {
  feature=0
  [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 0
  while IFS= read -r line; do
    case $line in
      JAVA_VERSION=*)
        feature=${line#JAVA_VERSION=}
        feature=${feature#\"}
        feature=${feature%%[!0-9]*}
        ;;
    esac
  done <"$1/release"
  feature=${feature:-0}
}

# Sets `jdk` and `jdk_feature`: JAVA_HOME if it will do, otherwise the best one found.
find_jdk() {
  if [ -n "${JAVA_HOME:-}" ]; then
    read_feature "$JAVA_HOME"
    if [ "$feature" -ge "$java_min" ]; then
      jdk=$JAVA_HOME jdk_feature=$feature
      return
    fi
  fi
  choose_jdk \
    "$(java_home_of_path)" /usr/lib/jvm/* /usr/java/* /opt/* /opt/java/* /usr/local/openjdk* \
    "${HOME:-/nonexistent}"/.sdkman/candidates/java/* "${HOME:-/nonexistent}"/.jdks/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
}

# The same among the given folders: the oldest that will do, or else the newest.
# A new release may remove JDK internals that the storage library uses.
choose_jdk() {
  jdk='' jdk_feature=0 best_rank=0
  for candidate; do
    read_feature "$candidate"
    rank=$((feature >= java_min ? 1000 - feature : feature))
    if [ "$rank" -gt "$best_rank" ]; then
      jdk=$candidate jdk_feature=$feature best_rank=$rank
    fi
  done
}

java_home_of_path() {
  javac=$(command -v javac) || return 0
  javac=$(readlink -f "$javac" 2>/dev/null || printf %s "$javac")
  dirname "$(dirname "$javac")"
}

require_jdk() {
  find_jdk
  if [ "$jdk_feature" -lt "$java_min" ]; then
    say "No JDK $java_min or later was found (newest: ${jdk:-none})."
    say "Install one. For example:"
    say "  Debian 13, Ubuntu   apt-get install openjdk-$java_min-jdk-headless"
    say "  Fedora, RHEL        dnf install java-$java_min-openjdk-devel"
    say "  macOS               brew install --cask temurin@$java_min"
    say "  anywhere            https://adoptium.net (Temurin), then set JAVA_HOME to its folder"
    say "A runtime (JRE) is not enough: it must contain bin/javac."
    exit 1
  fi
}

# Calls $2 with the folder of each cgroup that limits this process: its own and their ancestors, in version 2 and for
# controller $3 of version 1. A container sees its own cgroup as the root. $1 is the root of the file system.
each_cgroup() {
  [ -r "$1/proc/self/cgroup" ] || return 0
  while IFS=: read -r _ controllers group; do
    case ,$controllers, in
      ,,) hierarchy=$1/sys/fs/cgroup ;;
      *,"$3",*) hierarchy=$1/sys/fs/cgroup/$3 ;;
      *) continue ;;
    esac
    group=${group%/}
    while :; do
      "$2" "$hierarchy$group"
      case $group in */*) group=${group%/*} ;; *) break ;; esac
    done
  done <"$1/proc/self/cgroup"
}

# Whether $1 is a positive number that is small enough to calculate with.
is_count() { case $1 in '' | 0* | *[!0-9]* | ????????????????*) return 1 ;; esac }

# Lowers `memory_mb` to the limits of the cgroup in $1.
apply_memory_limits() {
  for file in memory.max memory.high memory.limit_in_bytes; do
    if [ -r "$1/$file" ] && read -r limit <"$1/$file" && is_count "$limit"; then
      memory_mb=$(((limit >> 20) < memory_mb ? limit >> 20 : memory_mb))
    fi
  done
}

# Lowers `cores` to the quota of the cgroup in $1, rounded up as the JVM does.
apply_cpu_quota() {
  quota='' period=''
  if [ -r "$1/cpu.max" ]; then
    read -r quota period <"$1/cpu.max" || :
  elif [ -r "$1/cpu.cfs_quota_us" ] && [ -r "$1/cpu.cfs_period_us" ]; then
    read -r quota <"$1/cpu.cfs_quota_us" || :
    read -r period <"$1/cpu.cfs_period_us" || :
  fi
  if is_count "$quota" && is_count "$period" && [ "$quota" -lt $((cores * period)) ]; then
    cores=$(((quota + period - 1) / period))
  fi
}

# Sets `heap_mb`: 2 GiB, or what fits into the memory limit beside the rest of the process.
# $1 is the root of the file system.
choose_heap() {
  memory_mb=4096
  each_cgroup "$1" apply_memory_limits memory
  heap_mb=$(((memory_mb - 288) * 3 / 5))
  [ "$heap_mb" -le $((memory_mb / 2)) ] || heap_mb=$((memory_mb / 2))
  [ "$heap_mb" -ge 64 ] || heap_mb=64
}

# Sets `value` to that of the last flag --$1 among the arguments from $3 on, or else to $2.
read_flag() {
  flag=--$1 value=$2 previous=
  shift 2
  for argument; do
    case $previous,$argument in
      "$flag",*) value=$argument ;;
      *,"$flag"=*) value=${argument#*=} ;;
    esac
    previous=$argument
  done
}

# The same for a setting with a numeric value, where $2 is from the environment, and the file `config` comes last.
# A pipe is left for the node to read.
read_setting() {
  read_flag "$@"
  if [ -z "$value" ] && [ -f "$config" ] && [ -r "$config" ]; then
    value=$(LC_ALL=C tr -d '\000\357\273\277\376\377" \t\r'"'" <"$config" | LC_ALL=C tr '[:upper:]_' '[:lower:]-' |
      LC_ALL=C sed -n -e 's/^--//' -e 's/^starling-//' -e "s/^$1=\([0-9.m]*\).*/\1/p" | tail -n 1)
  fi
}

# Sets `loops_young_mb` for a node with the arguments from $2 on; $1 is the root of the file system. All loops stand still
# during a collection, whose length depends on what survives, so each gets 32 MiB of its own. The default is a loop for two
# cores, as in ProcessSettings.
choose_young() {
  cores=$(nproc 2>/dev/null || echo 2)
  each_cgroup "$1" apply_cpu_quota cpu
  shift
  read_flag config "${STARLING_CONFIG:-}" "$@"
  config=$value
  read_setting cpu-request "${STARLING_CPU_REQUEST:-}" "$@"
  case $value in
    *[1-9]*)
      case $value in
        *[0-9][0-9][0-9][0-9]m) requested=${value%???m} ;;
        *m) requested=0 ;;
        *) requested=${value%.*} ;;
      esac
      is_count "$requested" || requested=1
      cores=$((requested < cores ? requested : cores))
      ;;
  esac
  read_setting loops "${STARLING_LOOPS:-}" "$@"
  if is_count "$value"; then loops=$value; else loops=$((cores / 2)); fi
  loops_young_mb=$((32 * loops < heap_mb / 4 ? 32 * loops : heap_mb / 4))
  [ "$loops_young_mb" -ge 32 ] || loops_young_mb=32
}

# Sets `collector`, and adds it to `options`. The JVM refuses to start with two, and reads three variables by itself, in
# which a platform may name one. STARLING_JAVA_OPTS wins over those that the JVM reads before its command line.
choose_collector() {
  collector=Serial named=
  for given in "${JAVA_TOOL_OPTIONS:-}" "${JDK_JAVA_OPTIONS:-}" "${STARLING_JAVA_OPTS:-}" "${_JAVA_OPTIONS:-}"; do
    for candidate in Serial Parallel G1 Z Shenandoah Epsilon; do
      case $given in *-XX:+Use"$candidate"GC*) collector=$candidate named="$named $candidate" ;; esac
    done
  done
  for candidate in $named; do
    [ "$candidate" = "$collector" ] || options="$options -XX:-Use${candidate}GC"
  done
  options="$options -XX:+Use${collector}GC"
}

# shellcheck disable=SC2034 # the caller reads runs_nodes
choose_jvm_options() {
  choose_heap ''
  # Data lives outside of the heap: a small heap with a small young generation keeps what is resident small. So does
  # giving memory back that the compiler of the virtual machine took for a moment. Classes have room from the start: it
  # would be made by full collections, of up to a quarter of a second, while a node begins to serve. The young generation
  # grows only at a full collection, which a node asks for when large values have piled up in the old one (OldGarbage).
  options="-XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow -XX:+UseCompactObjectHeaders \
    -Xms64m -XX:NewSize=32m -Xmx${heap_mb}m -Xss512k -XX:TrimNativeHeapInterval=2000 -XX:MetaspaceSize=128m -XX:+ExitOnOutOfMemoryError"
  choose_collector

  # Heap and code in large pages, where the kernel gives them to those who ask.
  if grep -qs '\[madvise\]' /sys/kernel/mm/transparent_hugepage/enabled; then
    options="$options -XX:+UseTransparentHugePages"
  fi

  # A simulation makes garbage all the time, and has the machine for itself.
  case ${1:-} in simulate-* | compare-policies) options="$options -Xms600m -Xmn400m -Xmx3g" ;; esac
  # With full inlining, compiling takes as long as simulating several days, or hundreds of seeds.
  case ${1:-} in simulate-* | compare-policies) options="$options -XX:FreqInlineSize=120 -XX:InlineSmallCode=500" ;; esac
  # Each simulated node keeps state about every peer, and there may be 2,000 of them.
  case ${1:-} in simulate-balance) options="$options -Xmx6g" ;; esac

  runs_nodes=false
  case ${1:-} in
    dev | demo | node | chaos | soak | survive* | rolling-restart | grow | compare | time-lapse)
      # A request passes some dozen methods, and the optimising compiler would compile each again into all that call it:
      # for minutes after a start, where processors are few. So it calls what is large, or compiled already.
      options="$options -XX:FreqInlineSize=120 -XX:InlineSmallCode=500"
      # A method that waits in the compiler's queue would also have its loops compiled, for calls that have long returned.
      options="$options -XX:Tier4BackEdgeThreshold=10000000"
      # It leaves out the control plane and the loops' timers. They would be compiled in bursts of up to a second for many
      # minutes, each taking half of a small CPU quota from the requests. The quick compiler takes over at a node limit.
      options="$options -XX:CompileCommand=quiet"
      for classes in node.control. node.scaling. node.events. node.history. node.load.LoadTracker node.load.Segment \
        node.shard.SnapshotCache node.shard.SegmentSnapshot node.wire.Lease \
        gossip.status. forecast.shed. forecast.growth. forecast.history. forecast.anomaly. forecast.calendar.; do
        options="$options -XX:CompileCommand=MaxNodeLimit,io.starling.$classes*::*,1"
      done
      options="$options -XX:CompileCommand=MaxNodeLimit,io.starling.*::tick,1"
      # The JVM generates a class for each switch on types, and all records share the code of their equals. The cache has no
      # profile of either, so a guess about their types would fail with each new kind of message.
      options="$options -XX:CompileCommand=MaxNodeLimit,io.starling.*::typeSwitch,1 -XX:-UseTypeSpeculation"
      options="$options -XX:CompileCommand=dontinline,io.starling.antientropy.*::typeSwitch"
      # No full collection, which can outlast a lease, to free compiled code, unless the code cache is nearly full.
      options="$options -XX:SweeperThreshold=100"
      # Large requests enlarge the heap. A young generation that grew with it would take a good part of a lease to copy.
      young_mb=$((heap_mb < 384 ? 32 : 96))
      case ${STARLING_JAVA_OPTS:-} in *-Xmx[1-9][0-9][mM]* | *-Xmx[1-3][0-9][0-9][mM]*) young_mb=32 ;; esac
      case ${1:-},${STARLING_JAVA_OPTS:-} in
        node,*-Xm[xsn]* | node,*NewSize*) ;;
        node,*)
          choose_young '' "$@"
          options="$options -XX:NewSize=${loops_young_mb}m -Xms$((loops_young_mb + 32))m"
          [ "$young_mb" -ge "$loops_young_mb" ] || young_mb=$loops_young_mb
          ;;
      esac
      if [ "$collector" = Serial ]; then options="$options -XX:MaxNewSize=${young_mb}m"; fi
      runs_nodes=true
      ;;
  esac
}

# A cache holds the classes that one run has loaded and linked (JEP 514), and its profiles (JEP 515). From those the
# compiler knows of handovers and overload, so a node's first ones discard little compiled code.
create_cache() {
  # Profile from the first calls on, and also while the optimising compiler is behind, as it is throughout this run.
  profiling="-XX:Tier3DelayOn=100000 -XX:Tier0ProfilingStartPercentage=0 -XX:Tier0InvokeNotifyFreqLog=3"
  # shellcheck disable=SC2086 # lists of words
  if "$jdk/bin/java" $options $cache_options $profiling -Xlog:disable -XX:AOTCacheOutput="$2.$$" -jar "$1" warm-up &&
    chmod a+r "$2.$$"; then
    mv -f "$2.$$" "$2"
  else
    rm -f "$2.$$" "$2.$$.config"
    return 1
  fi
}
