package io.vertikv.tools.backup;

import java.io.IOException;
import java.net.URI;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Backups in a bucket of S3 or of a server like it. Credentials and region are found as by Amazon's own tools. */
final class S3Storage implements BackupStorage {
  static final String SCHEME = "s3://";

  private final String bucket;
  /** Empty, or ending with a slash. */
  private final String prefix;
  private final S3Client client;

  /** @param endpoint null: Amazon's, or what AWS_ENDPOINT_URL says */
  S3Storage(String location, URI endpoint) throws IOException {
    String[] parts = location.substring(SCHEME.length()).split("/", 2);
    bucket = parts[0];
    prefix = parts.length == 1 || parts[1].isEmpty() ? "" : parts[1].replaceAll("/*$", "") + "/";
    boolean elsewhere = endpoint != null || System.getenv("AWS_ENDPOINT_URL") != null
        || System.getenv("AWS_ENDPOINT_URL_S3") != null;
    // Many servers lack the newer checksums; ours are in the manifest.
    S3ClientBuilder builder = S3Client.builder().httpClientBuilder(UrlConnectionHttpClient.builder())
        .endpointOverride(endpoint).forcePathStyle(elsewhere)
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
    if (elsewhere && System.getenv("AWS_REGION") == null) builder.region(Region.US_EAST_1);
    client = call(builder::build);
  }

  private <T> T call(Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (SdkException failure) {
      throw new IOException(this + ": " + failure.getMessage(), failure);
    }
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    call(() -> client.putObject(request -> request.bucket(bucket).key(prefix + name), RequestBody.fromBytes(content)));
  }

  @Override
  public byte[] get(String name) throws IOException {
    return call(
        () -> client.getObjectAsBytes(request -> request.bucket(bucket).key(prefix + name)).asByteArrayUnsafe());
  }

  @Override
  public NavigableMap<String, Long> list() throws IOException {
    return call(() -> {
      NavigableMap<String, Long> files = new TreeMap<>();
      client.listObjectsV2Paginator(request -> request.bucket(bucket).prefix(prefix)).contents()
          .forEach(file -> files.put(file.key().substring(prefix.length()), file.size()));
      return files;
    });
  }

  @Override
  public void delete(String name) throws IOException {
    call(() -> client.deleteObject(request -> request.bucket(bucket).key(prefix + name)));
  }

  @Override
  public void close() { client.close(); }

  @Override
  public String toString() { return SCHEME + bucket + "/" + prefix; }
}
