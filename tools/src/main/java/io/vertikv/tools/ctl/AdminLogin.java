package io.vertikv.tools.ctl;

import io.vertikv.server.config.Variables;
import io.vertikv.transfer.copy.RedisServer;
import java.io.IOException;
import javax.net.ssl.SSLContext;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options with which a tool logs in at an admin port. */
public final class AdminLogin {
  @Option(names = "--user", paramLabel = "NAME", scope = CommandLine.ScopeType.INHERIT,
      description = "An ACL user other than default. The password is read from "
          + Variables.CTL_PASSWORD + ".")
  private String user;

  @Option(names = "--cacert", paramLabel = "FILE", defaultValue = "", scope = CommandLine.ScopeType.INHERIT,
      description = "CA certificates that verify the node, with --admin https://HOST:PORT; by default Java's trust store.")
  private String authorities;

  @Option(names = "--cert", paramLabel = "FILE", defaultValue = "", scope = CommandLine.ScopeType.INHERIT,
      description = "A client certificate.")
  private String certificate;

  @Option(names = "--key-file", paramLabel = "FILE", defaultValue = "", scope = CommandLine.ScopeType.INHERIT,
      description = "Private key of the client certificate, in PKCS #8.")
  private String key;

  /** The password is no option: every account sees the arguments of a process. */
  public AdminClient client(String admin) {
    String password = System.getenv(Variables.CTL_PASSWORD);
    return new AdminClient(admin, user == null && password != null ? "default" : user,
        password == null ? "" : password, tls(admin));
  }

  private SSLContext tls(String admin) {
    if ((authorities + certificate + key).isEmpty()) return null;
    // Otherwise the password would be sent in plain text by a user who expects encryption.
    if (!admin.startsWith("https://"))
      throw new CtlFailed("--cacert, --cert and --key-file need --admin https://HOST:PORT");
    if (certificate.isEmpty() != key.isEmpty()) throw new CtlFailed("--cert and --key-file go together");
    try {
      return RedisServer.tls(authorities, certificate, key);
    } catch (IOException unusable) {
      throw new CtlFailed(unusable.getMessage());
    }
  }
}
