package io.starling.node.cli.prometheus;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.input.InputException;
import io.starling.node.settings.Secret;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** An HTTP Authorization header. Its secret is never printed. */
final class Credentials {
  static final Credentials NONE = new Credentials("", List.of());

  private final String header;
  private final List<String> secrets;

  private Credentials(String header, List<String> secrets) {
    this.header = header;
    this.secrets = secrets;
  }

  static Credentials bearer(Path file) throws CommandFailedException {
    String token = read("--prometheus-token-file", file).replaceFirst("(?i)^Bearer +", "");
    // The HTTP client would quote an invalid header in its exception.
    if (!token.matches("[!-~&&[^\"']]+")) {
      throw new CommandFailedException(
          "--prometheus-token-file "
              + file
              + ": the first line must be the token alone, in ASCII, without spaces or quotes");
    }
    return new Credentials("Bearer " + token, List.of(token));
  }

  static Credentials basic(String user, Path file) throws CommandFailedException {
    String password = read("--prometheus-password-file", file);
    String encoded =
        Base64.getEncoder()
            .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    return new Credentials("Basic " + encoded, List.of(encoded, password));
  }

  private static String read(String option, Path file) throws CommandFailedException {
    try {
      String text = Secret.load(file).text();
      if (text.isEmpty()) {
        throw new InputException(file, "the file is empty");
      }
      return text;
    } catch (InputException e) {
      throw new CommandFailedException(option + " " + e.getMessage());
    }
  }

  HttpRequest.Builder authorize(HttpRequest.Builder request) {
    return header.isEmpty() ? request : request.header("Authorization", header);
  }

  /** Removes the secret from a server's text, which may quote the request. */
  String redact(String text) {
    String redacted = text;
    for (String secret : secrets) {
      redacted = redacted.replace(secret, "***");
    }
    return redacted;
  }
}
