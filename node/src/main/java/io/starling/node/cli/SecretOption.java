package io.starling.node.cli;

import io.starling.node.input.InputException;
import io.starling.node.settings.Secret;
import io.starling.node.settings.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --secret-file}: what lets an operator change something on another machine. */
public final class SecretOption {
  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description = "File with the shared secret. Default: STARLING_SECRET_FILE.")
  private @Nullable Path file;

  /** Read once: the file may be a pipe. */
  private @Nullable Secret secret;

  /** The secret; null if none was given. */
  public @Nullable String text() throws CommandFailedException {
    Path chosen = file == null ? fromEnvironment() : file;
    if (secret == null && chosen != null) {
      try {
        secret = Secret.read(chosen);
      } catch (InputException e) {
        String origin = file == null ? Setting.SECRET_FILE.variable() : "--secret-file";
        throw new CommandFailedException(origin + " " + e.getMessage());
      }
    }
    return secret == null ? null : secret.text();
  }

  /**
   * For a command that keeps running: follows the file, and keeps its last value if it is
   * unreadable.
   */
  public Supplier<@Nullable String> following() throws CommandFailedException {
    String unused = text();
    return () -> {
      Path chosen = file == null ? fromEnvironment() : file;
      return reread(chosen != null && Files.isRegularFile(chosen) ? chosen : null);
    };
  }

  private synchronized @Nullable String reread(@Nullable Path regular) {
    try {
      Secret read = regular == null ? null : Secret.read(regular);
      secret = read == null || read.text().isEmpty() ? secret : read;
    } catch (InputException beingReplaced) {
      // The nodes accept the previous secret for a while.
    }
    return secret == null ? null : secret.text();
  }

  /**
   * The node's own file, for a command in its container. A user who may not read it can still do
   * what needs no secret.
   */
  private static @Nullable Path fromEnvironment() {
    Path path = Path.of(System.getenv().getOrDefault(Setting.SECRET_FILE.variable(), "").strip());
    return Files.isRegularFile(path) && Files.isReadable(path) ? path : null;
  }
}
