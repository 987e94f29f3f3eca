package io.starling.chaos.harness.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Where Hazelcast is, which is no part of this program.
 *
 * @param java the launcher of the JVM
 * @param jar of Hazelcast
 * @param sources folder of the programs that use it, which are run from their sources
 * @param self the class path of this program: the load counts latencies with a library in it
 */
public record Hazelcast(Path java, Path jar, Path sources, String self) {
  private static final List<String> JVM_OPTIONS = List.of("-Xms512m");

  /** Room for the heap of a member with a hundred thousand entries. */
  public static final String SMALL_HEAP = "-Xmx1g";

  /** Room for the heap of a member with a million entries of 200 B, or more: twice their size. */
  public static String heapFor(int entries) {
    return "-Xmx" + Math.max(2048, (entries * 800L) >> 20) + "m";
  }

  /**
   * The JVM, its options and the class path of a member; what it is to run follows.
   *
   * @param heap {@link #SMALL_HEAP} or {@link #heapFor}
   */
  public List<String> member(String heap) {
    return program(heap, jar.toString());
  }

  /** Runs one of the sources, with the class path that it needs; its arguments follow. */
  public List<String> source(String file) {
    List<String> program = program(SMALL_HEAP, jar + ":" + self);
    program.add(sources.resolve(file).toString());
    return program;
  }

  private List<String> program(String heap, String classPath) {
    List<String> program = new ArrayList<>(List.of(java.toString()));
    program.addAll(JVM_OPTIONS);
    program.addAll(List.of(heap, "-cp", classPath));
    return program;
  }
}
