package io.vertikv.tools.backup;

import io.vertikv.transfer.backup.BackupKey;
import io.vertikv.transfer.backup.BackupKeyFile;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.EncryptedStorage;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;

/** The arguments that name where backups lie. */
final class StorageOptions {
  private static final int TIMEOUT_SECONDS_MAX = 3_600;

  @Parameters(index = "0", paramLabel = "STORAGE", description = "A folder, or s3://BUCKET/PREFIX.")
  private String location;

  @Option(names = "--s3-endpoint", paramLabel = "URL",
      description = "Endpoint of a server other than Amazon S3. Credentials come from AWS_ACCESS_KEY_ID "
          + "and AWS_SECRET_ACCESS_KEY, a profile, a web identity or the machine's role.")
  private URI endpoint;

  @Option(names = "--s3-region", paramLabel = "NAME",
      description = "By default AWS_REGION, AWS_DEFAULT_REGION or the profile's.")
  private String region;

  @Option(names = "--s3-timeout", paramLabel = "SECONDS", defaultValue = "30",
      description = "A request that makes no progress for this long is retried. By default ${DEFAULT-VALUE}.")
  private int timeoutSeconds;

  @Option(names = "--s3-retry-for", paramLabel = "SECONDS", defaultValue = "120",
      description = "How long a request is retried while the server is down or busy. By default ${DEFAULT-VALUE}.")
  private int retrySeconds;

  @Option(names = "--encryption-key-file", paramLabel = "FILE",
      description = "The backups are encrypted. Each line is a key, as from 'openssl rand -hex 32'; the first encrypts new backups.")
  private Path keyFile;

  BackupStorage open(Report report) throws IOException {
    if (keyFile == null) return openPlain(report);
    List<BackupKey> keys = BackupKeyFile.read(keyFile);
    return new EncryptedStorage(openPlain(report), keys);
  }

  String location() { return location; }

  /** Returns the values as options of JOB BACKUP and JOB RESTORE, with the keys. */
  Map<String, String> forJob(boolean sendsCredentials) throws IOException {
    check();
    if (sendsCredentials && !isS3()) throw new IllegalArgumentException("--send-credentials needs s3://BUCKET/PREFIX");
    if (!isS3() && !Path.of(location).isAbsolute())
      throw new IllegalArgumentException(location + ": a job needs an absolute folder that all nodes share");
    Map<String, String> options = new TreeMap<>(
        Map.of("s3-timeout", Integer.toString(timeoutSeconds), "s3-retry-for", Integer.toString(retrySeconds)));
    if (isS3()) addServer(options, sendsCredentials);
    if (sendsCredentials) addCredentials(options);
    if (keyFile != null)
      options.put("encryption-keys",
          BackupKeyFile.secrets(keyFile).stream().map(HexFormat.of()::formatHex).collect(Collectors.joining(",")));
    return options;
  }

  /**
   * The nodes have another environment, so this one's server is named to them. Its region goes with its server or its credentials:
   * nodes that use their own of both also know their region better than an operator's default profile does.
   */
  private void addServer(Map<String, String> options, boolean sendsCredentials) throws IOException {
    S3Environment environment = S3Environment.read();
    if (endpoint != null) {
      options.put("s3-endpoint", endpoint.toString());
    } else if (environment.endpoint().isPresent()) {
      options.put("s3-endpoint", environment.endpoint().get().toString());
      options.put("s3-region", environment.region().orElse(S3Environment.REGION_ELSEWHERE));
    }
    if (region != null) options.put("s3-region", region);
    else if (sendsCredentials) environment.region().ifPresent(name -> options.put("s3-region", name));
  }

  private static void addCredentials(Map<String, String> options) throws IOException {
    try (DefaultCredentialsProvider sources = DefaultCredentialsProvider.builder().build()) {
      AwsCredentials found = sources.resolveCredentials();
      options.put("s3-access-key-id", found.accessKeyId());
      options.put("s3-secret-access-key", found.secretAccessKey());
      if (found instanceof AwsSessionCredentials temporary) options.put("s3-session-token", temporary.sessionToken());
    } catch (SdkException missing) {
      throw new IOException("--send-credentials: " + missing.getMessage(), missing);
    }
  }

  private boolean isS3() { return location.toLowerCase(Locale.ROOT).startsWith(S3Storage.SCHEME); }

  private BackupStorage openPlain(Report report) throws IOException {
    check();
    if (!isS3()) return new FolderStorage(Path.of(location));
    return new S3Storage(location, endpoint, region, null,
        new S3Requests(Duration.ofSeconds(timeoutSeconds), Duration.ofSeconds(retrySeconds), report::warn));
  }

  private void check() {
    if (timeoutSeconds < 1 || timeoutSeconds > TIMEOUT_SECONDS_MAX)
      throw new IllegalArgumentException("--s3-timeout must be from 1 to " + TIMEOUT_SECONDS_MAX);
    if (retrySeconds < 0) throw new IllegalArgumentException("--s3-retry-for must not be negative");
    if (endpoint != null && (endpoint.getHost() == null || !endpoint.toString().matches("https?://.*")))
      throw new IllegalArgumentException("--s3-endpoint " + endpoint + ": must begin with http:// or https://");
    if (!isS3() && (endpoint != null || region != null || location.contains("://")))
      throw new IllegalArgumentException(location + " is not s3://BUCKET/PREFIX");
  }
}
