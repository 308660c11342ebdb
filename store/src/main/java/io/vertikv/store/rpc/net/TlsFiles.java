package io.vertikv.store.rpc.net;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.X509KeyManager;

/**
 * The files of TLS. Between stores it is mutual: each shows a certificate, and believes those that the authority has signed.
 *
 * @param certificate PEM: the node's certificate, and those between it and the authority
 * @param key PEM, PKCS 8: RSA or EC
 * @param authority PEM: the certificates that sign those of others; empty where nobody is asked for one
 * @param hostsChecked whether a store's certificate must name the host that was dialed
 */
public record TlsFiles(Path certificate, Path key, Optional<Path> authority, boolean hostsChecked) {
  private static final List<String> KEY_TYPES = List.of("EC", "RSA");
  private static final String USABLE_KEYS = "the key must be an RSA or EC (ECDSA) key in PEM without a passphrase, and not Ed25519 or Ed448";
  private static final Set<String> PROTOCOLS = Set.of("TLSv1.3", "TLSv1.2");

  /** When the first certificate of each file expires. */
  public record Expiry(Instant certificate, Optional<Instant> authority) {}

  /** What stands in the files at this moment; compared to know whether they have changed. */
  public record Contents(Buffer certificate, Buffer key, Optional<Buffer> authority, boolean hostsChecked,
      Expiry expiry) {
    /** For a server that serves already: {@code NetServer.updateSSLOptions}. */
    public ServerSSLOptions forServer(ClientAuth others) {
      ServerSSLOptions options = new ServerSSLOptions().setClientAuth(others);
      options.setKeyCertOptions(identity()).setTrustOptions(trust()).setEnabledSecureTransportProtocols(PROTOCOLS);
      return options;
    }

    /** For single connections of a port that takes others too. */
    SslContext serverContext(Vertx vertx) throws Exception {
      return SslContextBuilder.forServer(identity().getKeyManagerFactory(vertx))
          .trustManager(trust().getTrustManagerFactory(vertx)).protocols(PROTOCOLS)
          .clientAuth(io.netty.handler.ssl.ClientAuth.REQUIRE).build();
    }

    ClientSSLOptions forClient() {
      ClientSSLOptions options = new ClientSSLOptions().setHostnameVerificationAlgorithm(verification());
      options.setKeyCertOptions(identity()).setTrustOptions(trust()).setEnabledSecureTransportProtocols(PROTOCOLS);
      return options;
    }

    /** @param others what those who connect have to show */
    public void applyTo(NetServerOptions options, ClientAuth others) {
      options.setSsl(true).setClientAuth(others).setKeyCertOptions(identity()).setTrustOptions(trust())
          .setEnabledSecureTransportProtocols(PROTOCOLS);
    }

    void applyTo(NetClientOptions options) {
      options.setSsl(true).setHostnameVerificationAlgorithm(verification()).setKeyCertOptions(identity())
          .setTrustOptions(trust()).setEnabledSecureTransportProtocols(PROTOCOLS);
    }

    /**
     * Throws when these are not certificates with their key. Done before they are put to use, since Vert.x would forget the
     * old ones first.
     */
    void check(Vertx vertx) throws Exception {
      if (authority.isPresent()) trust().getTrustManagerFactory(vertx);
      X509KeyManager keys = keys(vertx);
      for (String type : KEY_TYPES) {
        String[] aliases = keys.getServerAliases(type, null);
        if (aliases == null) continue;
        checkPair(keys.getPrivateKey(aliases[0]), keys.getCertificateChain(aliases[0])[0]);
        return;
      }
      throw new KeyException(USABLE_KEYS);
    }

    /** Vert.x refuses other keys without saying which ones it reads. */
    private X509KeyManager keys(Vertx vertx) throws Exception {
      try {
        return (X509KeyManager) identity().getKeyManagerFactory(vertx).getKeyManagers()[0];
      } catch (VertxException unreadable) {
        // Vert.x's exception is not made the cause, because a node reports only the innermost one.
        KeyException refusal = new KeyException(USABLE_KEYS + ": " + unreadable.getMessage());
        refusal.addSuppressed(unreadable);
        throw refusal;
      }
    }

    /** Files that are replaced one after the other may not match for a moment. */
    private static void checkPair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
      Signature signature = Signature
          .getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      if (!signature.verify(signed)) throw new CertificateException("the key is not the certificate's");
    }

    private String verification() { return hostsChecked ? "HTTPS" : ""; }

    private PemKeyCertOptions identity() { return new PemKeyCertOptions().addCertValue(certificate).addKeyValue(key); }

    /** Null: nobody. */
    private PemTrustOptions trust() {
      return authority.map(signers -> new PemTrustOptions().addCertValue(signers)).orElse(null);
    }

    /** Never the key. */
    @Override
    public String toString() { return "Contents[hostsChecked=" + hostsChecked + "]"; }
  }

  /** Reads the files and checks what they hold: blocks. */
  public Contents read(Vertx vertx) throws Exception {
    Optional<Buffer> signers = authority.isPresent() ? Optional.of(bytes(authority.get())) : Optional.empty();
    Buffer chain = bytes(certificate);
    Expiry expiry = new Expiry(firstExpiry(chain, vertx),
        signers.isPresent() ? Optional.of(firstExpiry(signers.get(), vertx)) : Optional.empty());
    Contents contents = new Contents(chain, bytes(key), signers, hostsChecked, expiry);
    contents.check(vertx);
    return contents;
  }

  /** Vert.x parses the file, because the JDK refuses one that also holds the key. */
  private static Instant firstExpiry(Buffer pem, Vertx vertx) throws Exception {
    KeyStore all = new PemTrustOptions().addCertValue(pem).loadKeyStore(vertx);
    Instant first = Instant.MAX;
    for (String alias : Collections.list(all.aliases())) {
      Instant end = ((X509Certificate) all.getCertificate(alias)).getNotAfter().toInstant();
      if (end.isBefore(first)) first = end;
    }
    return first;
  }

  private static Buffer bytes(Path file) throws IOException {
    return Buffer.buffer(Files.readAllBytes(file));
  }
}
