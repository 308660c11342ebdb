package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.WatchedFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which targets and options a node takes, and how it keeps their secrets. */
class JobTargetTest {
  @TempDir
  private Path folder;

  private static JobOrder order(String location, Map<String, String> given) {
    JobOptions options = new JobOptions(given);
    options.id();
    options.secrets();
    return options.order(ClusterJobs.JobKind.BACKUP, location, "user");
  }

  private String refusal(String location) throws IOException {
    NodeStorages storages = new NodeStorages(Files.createDirectories(folder.resolve("data")), true);
    return assertThrows(IOException.class,
        () -> storages.open(order(location, Map.of()).target(), TargetSecrets.NONE, _ -> {})).getMessage();
  }

  @Test
  void wrongTargetsAndOptionsAreRefusedWithoutQuotingThem() {
    for (String location : List.of("", "backups", "../b", "s3://", "ftp://host/b", "/a\0b"))
      assertThrows(CommandError.class, () -> order(location, Map.of()), location);
    Map<String, String> wrong = Map.of("threads", "0", "cpu-percent", "101", "replace", "yes", "id", "sesame",
        "s3-access-key-id", "sesame", "encryption-keys", "sesame", "s3-endpoint", "https://a:sesame@host", "sesame",
        "1");
    wrong.forEach((name, value) -> assertFalse(
        assertThrows(CommandError.class, () -> order("s3://b", Map.of(name, value)), name).text().contains("sesame")));
  }

  @Test
  void aFolderMustNotLieInTheDataOfAnyNode() throws IOException {
    Files.createDirectories(folder.resolve("other/engine"));
    Files.createFile(folder.resolve("other/VERSION"));
    Files.createSymbolicLink(folder.resolve("link"), folder.resolve("data"));
    for (String inside : List.of("data", "data/a/b", "missing/../data/a", "link/a", "other/a"))
      assertTrue(refusal(folder + "/" + inside).contains("lies in the data folder"), inside);
  }

  @Test
  void anEmbeddedNodeRefusesS3ByName() throws IOException {
    assertEquals("s3://b/p: an embedded node has no client for s3://", refusal("s3://b/p"));
  }

  @Test
  void onlyANodeWithTheClusterSecretOpensTheSecrets() throws IOException {
    PasswordCipher cipher = new PasswordCipher(List.of("secret"), List.of(), new SplittableRandom(1), Runnable::run);
    TargetSecrets secrets = new TargetSecrets("id", "sesame", "", "");
    JobTarget target = order("s3://b", Map.of()).target().withSealed(secrets.seal(cipher));
    assertEquals("[\"id\",\"sesame\",\"\",\"\"]", cipher.decrypt(target.sealed()).orElseThrow());
    assertEquals(secrets, TargetSecrets.of(target, cipher));
    assertThrows(IOException.class, () -> TargetSecrets.of(target, PasswordCipher.withoutSecret()));
  }

  @Test
  void aFileNamedVersionAloneMakesNoDataFolder() throws IOException {
    Files.createFile(folder.resolve("VERSION"));
    NodeStorages storages = new NodeStorages(Files.createDirectories(folder.resolve("data")), true);
    try (BackupStorage storage = storages.open(order(folder + "/b", Map.of()).target(), TargetSecrets.NONE, _ -> {})) {
      storage.put("set/file", new byte[1]);
    }
    assertTrue(Files.exists(folder.resolve("b/set/file")));
  }

  @Test
  void aNodeWithoutAClientForS3HasNoEndpointOfItsOwn() throws IOException {
    for (boolean embedded : List.of(true, false))
      assertEquals(Optional.empty(), new NodeStorages(folder, embedded).ownEndpoint());
  }

  /** Stands for the tools' client for S3, and connects to nothing. */
  public static final class RegisteredClient implements JobStorages {
    @Override
    public BackupStorage open(JobTarget target, TargetSecrets secrets, Consumer<String> warn) {
      return new WatchedFiles();
    }

    @Override
    public Optional<URI> ownEndpoint() { return Optional.of(URI.create("http://storage.invalid")); }
  }

  @Test
  void onlyANodeOfItsOwnProcessUsesTheRegisteredClientForS3() throws IOException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(services.resolve(JobStorages.class.getName()), RegisteredClient.class.getName());
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader withClient = new URLClassLoader(new URL[]{folder.toUri().toURL()}, usual)) {
      Thread.currentThread().setContextClassLoader(withClient);
      NodeStorages storages = new NodeStorages(folder, false);
      assertEquals(new RegisteredClient().ownEndpoint(), storages.ownEndpoint());
      assertInstanceOf(WatchedFiles.class,
          storages.open(order("s3://b", Map.of()).target(), TargetSecrets.NONE, _ -> {}));
      assertEquals(Optional.empty(), new NodeStorages(folder, true).ownEndpoint());
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }
}
