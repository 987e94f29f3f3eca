package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap that both launchers choose, given the files of a cgroup. */
final class HeapChoiceTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "268435456, 64",
    "536870912, 134",
    "2147483648, 1024",
    "4294967296, 2048",
    "68719476736, 2048",
    "max, 2048"
  })
  void followsTheLimitOfAContainer(String limit, String heap) throws Exception {
    write("proc/self/cgroup", "0::/");
    write("sys/fs/cgroup/memory.max", limit);
    assertEquals(heap, heap(root));
  }

  @Test
  void takesTheLowestLimitOfAllAncestorsInVersionOne() throws Exception {
    write("proc/self/cgroup", "5:cpu,cpuacct:/other\n4:memory:/a b/node");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
    write("sys/fs/cgroup/memory/a b/memory.limit_in_bytes", "536870912");
    write("sys/fs/cgroup/memory/a b/node/memory.limit_in_bytes", "1073741824");
    assertEquals("134", heap(root));
  }

  @Test
  void isTwoGibibytesWithoutCgroups() throws Exception {
    assertEquals("2048", heap(root));
  }

  @ParameterizedTest
  @CsvSource({
    "2048, --loops=1, 32",
    "2048, --port 1 --loops 4, 128",
    "2048, --loops=64, 512",
    "64, --loops=8, 32"
  })
  void theYoungGenerationGrowsWithTheLoops(String heap, String arguments, String young)
      throws Exception {
    assertEquals(young, young("heap_mb=" + heap, arguments));
  }

  @ParameterizedTest
  @CsvSource({
    ":, '', 512",
    "STARLING_CPU_REQUEST=1000m, '', 32",
    "STARLING_CPU_REQUEST=250m, '', 32",
    "STARLING_CPU_REQUEST=0.5, '', 32",
    "STARLING_CPU_REQUEST=12500m, '', 192",
    "STARLING_CPU_REQUEST=0m, '', 512",
    "STARLING_CPU_REQUEST=1, --cpu-request 8.5, 128",
    "STARLING_CPU_REQUEST=1, --loops=2, 64",
    "STARLING_CONFIG=node.conf, '', 96",
    "STARLING_CPU_REQUEST=4, --config node.conf, 64"
  })
  void theDefaultNumberOfLoopsFollowsTheCpuRequest(String setUp, String arguments, String young)
      throws Exception {
    write("node.conf", "# loops = 9\r\nSTARLING_CPU_REQUEST = \"6\" # cores\r");
    assertEquals(young, young(setUp, arguments));
  }

  @Test
  void theDefaultNumberOfLoopsFollowsTheCpuQuota() throws Exception {
    write("proc/self/cgroup", "4:cpu,cpuacct:/pod\n0::/pod/node");
    write("sys/fs/cgroup/pod/node/cpu.max", "max 100000");
    write("sys/fs/cgroup/pod/cpu.max", "750000 100000");
    assertEquals("128", young(":", ""));
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "400000");
    write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000");
    assertEquals("64", young(":", ""));
  }

  @Test
  void followsTheSoftLimitOfAnAncestor() throws Exception {
    write("proc/self/cgroup", "0::/slice/node");
    write("sys/fs/cgroup/slice/node/memory.max", "4294967296");
    write("sys/fs/cgroup/slice/memory.high", "2147483648");
    assertEquals("1024", heap(root));
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS=-XX:+UseG1GC, G1",
    "JDK_JAVA_OPTIONS=-XX:+UseParallelGC, Parallel",
    "_JAVA_OPTIONS=-XX:+UseG1GC, G1",
    "JAVA_TOOL_OPTIONS=-XX:+UseG1GC STARLING_JAVA_OPTS=-XX:+UseParallelGC, Parallel",
    "STARLING_JAVA_OPTS=\"-XX:+UseContainerSupport -XX:+DisableExplicitGC\", Serial"
  })
  void theJvmStartsWithTheCollectorThatTheEnvironmentNames(String variables, String collector)
      throws Exception {
    String start =
        "export %s; choose_jvm_options node; '%s/bin/java' $options ${STARLING_JAVA_OPTS:-} -Xlog:gc -version"
            .formatted(variables, System.getProperty("java.home"));
    String output = launcher(start);
    assertTrue(output.contains("Using " + collector), output);
  }

  /** In MiB, on a machine with 64 processors. */
  private String young(String setUp, String arguments) throws Exception {
    return launcher(
        "nproc() { echo 64; }; heap_mb=2048; %s; choose_young . node %s; echo $loops_young_mb"
            .formatted(setUp, arguments));
  }

  private String launcher(String commands) throws Exception {
    String script = Path.of("../.mvn/find-jdk.sh").toAbsolutePath().toString();
    return Child.start(root, List.of("sh", "-euc", ". \"$0\"; " + commands, script)).result();
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }

  /** In MiB, on a file system with this root. */
  static String heap(Path root) throws Exception {
    String script = Path.of("../.mvn/find-jdk.sh").toAbsolutePath().toString();
    return Child.start(
            root,
            List.of(
                "sh",
                "-euc",
                ". \"$0\"; choose_heap \"$1\"; echo $heap_mb",
                script,
                root.toString()))
        .result();
  }
}
