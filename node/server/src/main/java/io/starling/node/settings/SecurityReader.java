package io.starling.node.settings;

import io.starling.gossip.transport.PeerMac;
import io.starling.node.input.InputException;
import io.starling.node.settings.SecuritySettings.AdminAuth;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads secrets, each given as a text or as a file, and checks that the files of TLS are there. */
final class SecurityReader {
  private static final Logger LOG = LoggerFactory.getLogger(SecurityReader.class);

  private final SettingSources sources;

  SecurityReader(SettingSources sources) {
    this.sources = sources;
  }

  SecuritySettings read() {
    Secret secret = secret(Setting.SECRET, Setting.SECRET_FILE, SecuritySettings.SECRET_LENGTH_MIN);
    Secret own = secret(Setting.PASSWORD, Setting.PASSWORD_FILE, 1);
    Secret password = own == null ? secret : own;
    return new SecuritySettings(
        secret == null ? null : secret.text(),
        password == null ? null : password.text(),
        tls(Setting.TLS_CERT, Setting.TLS_KEY, Setting.TLS_CLIENT_CA),
        tls(Setting.PEER_TLS_CERT, Setting.PEER_TLS_KEY, Setting.PEER_TLS_CA),
        tls(Setting.ADMIN_TLS_CERT, Setting.ADMIN_TLS_KEY, null),
        choice(Setting.ADMIN_AUTH, AdminAuth.class),
        secret == null ? null : secret.legacy(),
        password == null ? null : password.legacy(),
        choice(Setting.PEER_MAC, PeerMac.class),
        file(Setting.SECRET_FILE),
        file(own == null ? Setting.SECRET_FILE : Setting.PASSWORD_FILE));
  }

  private <E extends Enum<E>> E choice(Setting setting, Class<E> choices) {
    try {
      return SettingText.choice(sources.value(setting).text(), choices);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(setting, String.valueOf(e.getMessage()));
    }
  }

  private @Nullable Secret secret(Setting asText, Setting asFile, int lengthMin) {
    SettingValue text = sources.value(asText);
    SettingValue name = sources.value(asFile);
    if (name.present() && Secret.mayBeSecret(name.text())) {
      throw new InvalidSettingException(
          asFile, "no such file (name not shown); give the path of a file, not the secret itself");
    }
    Path file = file(asFile);
    if (text.present() && file != null) {
      throw new InvalidSettingException(
          asFile,
          asText.settingName() + " is also set by " + text.origin() + ": keep one of the two");
    }
    if (file != null) {
      return accepted(
          firstLine(asFile, file),
          lengthMin,
          file + " has a byte order mark or other invisible characters");
    }
    return text.present()
        ? accepted(
            new Secret(text.text(), sources.legacy(asText)),
            lengthMin,
            text.origin()
                + ": the "
                + asText.settingName()
                + " has quotes or invisible characters around it")
        : null;
  }

  /** Keeps the legacy reading if a node could have run with it, and warns. */
  private static Secret accepted(Secret secret, int lengthMin, String cause) {
    String legacy = secret.legacy();
    if (legacy == null || legacy.length() < lengthMin) {
      return new Secret(secret.text(), null);
    }
    if (secret.text().length() < lengthMin) {
      LOG.warn("{}. They remain part of the value, which is too short without them.", cause);
      return new Secret(legacy, null);
    }
    LOG.warn(
        "{}. Earlier versions read them as part of the value; both readings are accepted. Remove them once all nodes are upgraded and no client sends them.",
        cause);
    return secret;
  }

  private static Secret firstLine(Setting setting, Path file) {
    try {
      Secret secret = Secret.load(file);
      if (secret.text().isEmpty() && secret.legacy() == null) {
        throw new InvalidSettingException(
            setting, file + " is empty: put the secret on its first line");
      }
      return secret;
    } catch (InputException e) {
      throw new InvalidSettingException(setting, String.valueOf(e.getMessage()));
    }
  }

  private @Nullable TlsFiles tls(Setting certificate, Setting key, @Nullable Setting authorities) {
    Path certificateFile = file(certificate);
    Path keyFile = file(key);
    Path authoritiesFile = authorities == null ? null : file(authorities);
    if (certificateFile == null && keyFile == null && authoritiesFile == null) {
      return null;
    }
    return new TlsFiles(
        needed(certificate, certificateFile), needed(key, keyFile), authoritiesFile);
  }

  private static Path needed(Setting setting, @Nullable Path file) {
    if (file == null) {
      throw new InvalidSettingException(
          setting, "TLS needs a certificate and its key: give " + setting.flag() + " FILE as well");
    }
    return file;
  }

  private @Nullable Path file(Setting setting) {
    SettingValue value = sources.value(setting);
    if (!value.present()) {
      return null;
    }
    Path file = Path.of(value.text());
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new InvalidSettingException(
          setting, "cannot read the file " + file + ": check the path and its permissions");
    }
    return file;
  }
}
