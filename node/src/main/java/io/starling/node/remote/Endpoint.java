package io.starling.node.remote;

import io.starling.node.settings.HostAndPort;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A client port, and how to log in there.
 *
 * @param user null for the default user
 * @param tls null for plain TCP
 * @param givenHost the host that the user named, from which this address was learned
 */
public record Endpoint(
    HostAndPort address,
    @Nullable String user,
    @Nullable String password,
    @Nullable SSLSocketFactory tls,
    String givenHost) {

  public Endpoint(
      HostAndPort address,
      @Nullable String user,
      @Nullable String password,
      @Nullable SSLSocketFactory tls) {
    this(address, user, password, tls, address.host());
  }

  /** Plain TCP, as the default user. */
  public static Endpoint plain(HostAndPort address, @Nullable String password) {
    return new Endpoint(address, null, password, null);
  }

  /** Another server with the same credentials. */
  public Endpoint at(HostAndPort other) {
    return new Endpoint(other, user, password, tls, givenHost);
  }

  /** Leaves out the credentials. */
  @Override
  public String toString() {
    return address.toString();
  }
}
