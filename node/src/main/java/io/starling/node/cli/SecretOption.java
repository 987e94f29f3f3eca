package io.starling.node.cli;

import io.starling.node.input.InputException;
import io.starling.node.settings.Secret;
import io.starling.node.settings.SecuritySettings;
import io.starling.node.settings.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** {@code --secret-file}: what lets an operator change something on another machine. */
public final class SecretOption {
  private static final Logger LOG = LoggerFactory.getLogger(SecretOption.class);

  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description = "File with the shared secret. Default: STARLING_SECRET_FILE.")
  private @Nullable Path file;

  /** Read once: the file may be a pipe. */
  private @Nullable Secret secret;

  private String lastFailure = "";

  /** The secret; null if none was given. */
  public @Nullable String text() throws CommandFailedException {
    Path chosen = file == null ? fromEnvironment() : file;
    if (secret == null && chosen != null) {
      try {
        secret = Secret.load(chosen);
      } catch (InputException e) {
        String origin = file == null ? Setting.SECRET_FILE.variable() : "--secret-file";
        throw new CommandFailedException(origin + " " + e.getMessage());
      }
    }
    return secret == null ? null : secret.text();
  }

  /**
   * For a command that keeps running: follows the file, and keeps its last value if it is
   * unreadable or doubtful.
   */
  public Supplier<@Nullable String> following() throws CommandFailedException {
    String _ = text();
    return () -> {
      Path chosen = file == null ? fromEnvironment() : file;
      return reread(chosen != null && Files.isRegularFile(chosen) ? chosen : null);
    };
  }

  private synchronized @Nullable String reread(@Nullable Path regular) {
    String loaded = secret == null ? null : secret.text();
    if (regular == null) {
      return loaded;
    }
    String failure;
    try {
      Secret read = Secret.read(regular);
      failure =
          read.objectionToReplacing(
                  loaded == null ? "" : loaded, SecuritySettings.SECRET_LENGTH_MIN)
              .orElse("");
      secret = failure.isEmpty() ? read : secret;
    } catch (InputException e) {
      failure = String.valueOf(e.getMessage());
    }
    if (!failure.isEmpty() && !failure.equals(lastFailure)) {
      LOG.warn("Cannot reload {}, keeping the loaded secret: {}", regular, failure);
    }
    lastFailure = failure;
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
