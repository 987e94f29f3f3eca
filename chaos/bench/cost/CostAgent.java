import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytecodes and calls that a node's only event loop executes in Starling's classes, and
 * the bytes that it allocates. With {@code -Dcost.crossings=true} it counts instead the tasks that
 * several loops pass to each other. Each byte on standard input asks for a report.
 *
 * <p>It is no part of the product: {@code check} compiles this file, not Maven.
 */
@NullMarked
public final class CostAgent implements ClassFileTransformer {
  private static final int CALLS = 0;
  private static final int ALLOCATED = 1;
  private static final int COUNTERS_MAX = 1024;

  /** The name of each counter. Those that follow the first two count a package's bytecodes. */
  private static final CopyOnWriteArrayList<String> NAMES =
      new CopyOnWriteArrayList<>(List.of("calls", "allocated"));

  private static final long[] COUNTS = new long[COUNTERS_MAX];

  private static final boolean COUNTS_CROSSINGS = Boolean.getBoolean("cost.crossings");
  private static final LongAdder CROSSINGS = new LongAdder();
  private static final String EXECUTOR = "io/netty/util/concurrent/SingleThreadEventExecutor";

  /** Parses supertypes instead of loading them, which would bypass this transformer. */
  private static final ClassFile FILES =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader())
                  .cached(ConcurrentHashMap::new)));

  /** Set by the first report, so nothing is counted before it. */
  private static volatile @Nullable Thread loop;

  private CostAgent() {}

  /** Takes the path of the report file as the agent's argument. */
  public static void premain(String report, Instrumentation jvm) {
    jvm.addTransformer(new CostAgent());
    Thread.ofPlatform().daemon().name("cost-reports").start(() -> serve(Path.of(report)));
  }

  /** Called by the instrumented code, as a method ends. */
  public static void called(int counter, int bytecodes) {
    if (Thread.currentThread() == loop) {
      COUNTS[CALLS]++;
      COUNTS[counter] += bytecodes;
    }
  }

  /** Called by the instrumented code, for each task that an executor gets. */
  public static void queued(@Nullable Thread receiver) {
    Thread sender = Thread.currentThread();
    if (sender != receiver && isLoop(sender) && isLoop(receiver)) {
      CROSSINGS.increment();
    }
  }

  private static boolean isLoop(@Nullable Thread thread) {
    return thread != null && thread.getName().startsWith("starling-loop");
  }

  private static void serve(Path report) {
    try {
      while (System.in.read() >= 0) {
        Files.move(Files.write(Path.of(report + ".new"), counts()), report);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> counts() {
    if (COUNTS_CROSSINGS) {
      return List.of("crossings " + CROSSINGS.sum());
    }
    List<Thread> loops =
        Thread.getAllStackTraces().keySet().stream().filter(CostAgent::isLoop).toList();
    if (loops.size() != 1) {
      throw new IllegalStateException("expected one event loop, found " + loops);
    }
    loop = loops.getFirst();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    COUNTS[ALLOCATED] = threads.getThreadAllocatedBytes(loops.getFirst().threadId());
    return NAMES.stream().map(name -> name + " " + COUNTS[NAMES.indexOf(name)]).toList();
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (COUNTS_CROSSINGS) {
      return EXECUTOR.equals(name) ? reportingTasks(bytes) : null;
    }
    if (name == null || !name.startsWith("io/starling/")) {
      return null;
    }
    String part = name.replaceAll("io/starling/([a-z]+(/[a-z]+)?)/.*", "$1").replace('/', '.');
    NAMES.addIfAbsent(part);
    CodeTransform blocks = CodeTransform.ofStateful(() -> new BlockCounter(NAMES.indexOf(part)));
    try {
      return FILES.transformClass(
          FILES.parse(bytes), ClassTransform.transformingMethodBodies(blocks));
    } catch (RuntimeException e) {
      // The JVM would ignore the exception, and the counts would be too low.
      NAMES.add("uncounted:" + name);
      return null;
    }
  }

  private static byte[] reportingTasks(byte[] executor) {
    ClassDesc thread = ClassDesc.of(Thread.class.getName());
    CodeTransform report =
        new CodeTransform() {
          @Override
          public void atStart(CodeBuilder code) {
            code.aload(0)
                .getfield(ClassDesc.ofInternalName(EXECUTOR), "thread", thread)
                .invokestatic(
                    ClassDesc.of("CostAgent"),
                    "queued",
                    MethodTypeDesc.of(ConstantDescs.CD_void, thread));
          }

          @Override
          public void accept(CodeBuilder code, CodeElement next) {
            code.with(next);
          }
        };
    return FILES.transformClass(
        FILES.parse(executor),
        ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("addTask"), report));
  }

  /**
   * Sums the lengths of a method's basic blocks in a local variable, and reports them where it
   * returns or throws. A call for each block would slow the node so much that each request would
   * bear more ticks. A call that ends with another method's exception is not counted.
   */
  private static final class BlockCounter implements CodeTransform {
    private final int counter;
    private int sum;
    private int length;

    BlockCounter(int counter) {
      this.counter = counter;
    }

    @Override
    public void atStart(CodeBuilder code) {
      sum = code.allocateLocal(TypeKind.INT);
      code.iconst_0().istore(sum);
    }

    @Override
    public void accept(CodeBuilder code, CodeElement next) {
      if (next instanceof Instruction) {
        length++;
      }
      if (length > 0 && endsBlock(next)) {
        code.iinc(sum, length);
        length = 0;
      }
      if (next instanceof ReturnInstruction || next instanceof ThrowInstruction) {
        code.loadConstant(counter)
            .iload(sum)
            .invokestatic(
                ClassDesc.of("CostAgent"), "called", MethodTypeDesc.ofDescriptor("(II)V"));
        // The method may catch what it throws.
        code.iconst_0().istore(sum);
      }
      code.with(next);
    }

    private static boolean endsBlock(CodeElement element) {
      if (element instanceof Instruction instruction) {
        return switch (instruction.opcode().kind()) {
          case BRANCH, RETURN, THROW_EXCEPTION, TABLE_SWITCH, LOOKUP_SWITCH -> true;
          default -> false;
        };
      }
      return element instanceof LabelTarget;
    }
  }
}
