package io.vertikv.tools.backup;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name where backups lie. */
final class StorageOptions {
  @Parameters(index = "0", paramLabel = "STORAGE", description = "A folder, or s3://BUCKET/PREFIX.")
  private String location;

  @Option(names = "--s3-endpoint", paramLabel = "URL", description = "Of a server that is not Amazon's. Credentials come from AWS_ACCESS_KEY_ID and "
      + "AWS_SECRET_ACCESS_KEY, a profile or the machine's role.")
  private URI endpoint;

  BackupStorage open() throws IOException {
    if (endpoint != null && (endpoint.getHost() == null || !endpoint.toString().matches("https?://.*")))
      throw new IllegalArgumentException("--s3-endpoint " + endpoint + ": must begin with http:// or https://");
    if (location.toLowerCase(Locale.ROOT).startsWith(S3Storage.SCHEME)) return new S3Storage(location, endpoint);
    if (endpoint != null || location.contains("://"))
      throw new IllegalArgumentException(location + " is not s3://BUCKET/PREFIX");
    return new FolderStorage(Path.of(location));
  }
}
