package io.starling.node.command.engine;

import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The compiled code of one event loop. A method that has to compile reports the work, as to {@link
 * ScriptHost#charge}. Each throws {@code RefusedException} if the code is unknown or invalid.
 */
public interface Programs {
  Program fromSource(byte[] source, LongConsumer work);

  Program byDigest(byte[] digest, LongConsumer work);

  Program function(byte[] name, LongConsumer work);

  /**
   * A script or function.
   *
   * @param flags null for a script without a shebang, which declares nothing
   */
  record Program(String name, @Nullable Set<ScriptFlag> flags, ScriptEngine.Script code) {
    public boolean is(ScriptFlag flag) {
      return flags != null && flags.contains(flag);
    }

    public boolean declaresWrites() {
      return flags != null && !is(ScriptFlag.NO_WRITES);
    }
  }
}
