package io.starling.node.cli;

import io.starling.node.input.InputException;
import io.starling.node.settings.Secret;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --secret-file}: what lets an operator change something on another machine. */
public final class SecretOption {
  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description = "File with the shared secret. Required for nodes on other machines.")
  private @Nullable Path file;

  /** Read once: the file may be a pipe. */
  private @Nullable Secret secret;

  /** The secret; null if none was given. */
  public @Nullable String text() throws CommandFailedException {
    if (secret == null && file != null) {
      try {
        secret = Secret.read(file);
      } catch (InputException e) {
        throw new CommandFailedException("--secret-file " + e.getMessage());
      }
    }
    return secret == null ? null : secret.text();
  }
}
