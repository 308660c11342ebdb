package io.vertikv.store.rpc.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.rpc.StoreAddress;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class TlsFilesTest {
  private final TestAuthority authority = new TestAuthority("ours");

  @TempDir
  Path folder;

  private TlsFiles write(String name, String algorithm) throws IOException, GeneralSecurityException {
    KeyPairGenerator keys = KeyPairGenerator.getInstance(algorithm);
    if (algorithm.equals("RSA")) keys.initialize(1024);
    return authority.writeTo(Files.createDirectory(folder.resolve(name)), true, keys.generateKeyPair());
  }

  @ParameterizedTest
  @ValueSource(strings = {"EC", "RSA"})
  void aKeyIsTakenOnlyWithItsOwnCertificate(String algorithm, Vertx vertx) throws Exception {
    TlsFiles one = write("one", algorithm);
    assertEquals(Instant.parse("2120-01-01T00:00:00Z"), one.read(vertx).expiry().certificate());
    TlsFiles mixed = new TlsFiles(one.certificate(), write("other", algorithm).key(), one.authority(), true);
    assertThrows(GeneralSecurityException.class, () -> mixed.read(vertx));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Ed25519", "Ed448", "ML-DSA"})
  void aKeyOfAnotherTypeIsRefusedWithTheTypesThatWork(String algorithm, Vertx vertx) throws Exception {
    TlsFiles files = write("other", algorithm);
    GeneralSecurityException refusal = assertThrows(GeneralSecurityException.class, () -> files.read(vertx));
    assertTrue(refusal.getMessage().startsWith("the key must be an RSA or EC (ECDSA) key"), refusal::toString);
    assertNull(refusal.getCause(), "a node reports the innermost cause");
  }

  @Test
  void storesDoNotListenWithoutTheFilesThatTheirEncryptionNeeds() {
    StoreAddress address = new StoreAddress("127.0.0.1", 1);
    TlsFiles withoutAuthority = new TlsFiles(folder, folder, Optional.empty(), true);
    assertThrows(IllegalArgumentException.class,
        () -> new StoreNetwork.Listen(address, Optional.of(withoutAuthority), false));
    assertThrows(IllegalArgumentException.class, () -> new StoreNetwork.Listen(address, Optional.empty(), true));
  }

  @Test
  void hostsAreCheckedOnlyIfThatIsAskedFor(Vertx vertx) throws Exception {
    assertEquals("HTTPS", authority.writeTo(folder, true).read(vertx).forClient().getHostnameVerificationAlgorithm());
    assertEquals("", authority.writeTo(folder, false).read(vertx).forClient().getHostnameVerificationAlgorithm());
  }

  @Test
  void aFileWithTwoAuthoritiesIsRead(Vertx vertx) throws Exception {
    TlsFiles files = write("one", "EC");
    Path next = new TestAuthority("next").writeTo(folder, true).authority().orElseThrow();
    Files.write(files.authority().orElseThrow(), Files.readAllBytes(next), StandardOpenOption.APPEND);
    assertEquals(Optional.of(Instant.parse("2120-01-01T00:00:00Z")), files.read(vertx).expiry().authority());
  }
}
