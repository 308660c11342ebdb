package io.vertikv.tools.backup;

import io.vertikv.store.bytes.Digest;
import io.vertikv.transfer.backup.BackupStorage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Base64;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** Backups in a bucket of S3 or of a server like it. Credentials and region are found as by Amazon's own tools. */
final class S3Storage implements BackupStorage {
  static final String SCHEME = "s3://";

  private final String bucket;
  /** Empty, or ending with a slash. */
  private final String prefix;
  private final S3Client client;
  private final S3Requests requests;

  /**
   * @param endpoint null: that of the environment, or else Amazon's
   * @param region null: that of the environment
   * @param credentials null: those of the environment
   */
  S3Storage(String location, URI endpoint, String region, AwsCredentials credentials, S3Requests requests)
      throws IOException {
    String[] parts = location.substring(SCHEME.length()).split("/", 2);
    bucket = parts[0];
    if (bucket.isEmpty()) throw new IllegalArgumentException(location + " is not s3://BUCKET/PREFIX");
    prefix = parts.length == 1 || parts[1].isEmpty() ? "" : parts[1].replaceAll("/*$", "") + "/";
    this.requests = requests;
    S3Environment environment = S3Environment.read();
    boolean elsewhere = endpoint != null || environment.endpoint().isPresent();
    // Many servers lack the newer checksums. All know Content-MD5, and ours are in the manifest.
    S3ClientBuilder builder = S3Client.builder()
        .httpClientBuilder(
            Apache5HttpClient.builder().connectionTimeout(requests.timeout()).socketTimeout(requests.timeout()))
        .overrideConfiguration(
            config -> config.retryStrategy(AwsRetryStrategy.doNotRetry()).addExecutionInterceptor(new PlainErrors())
                .addExecutionInterceptor(new ListingCheck()))
        .endpointOverride(endpoint).forcePathStyle(elsewhere)
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
    // Without one the SDK asks the EC2 metadata service, which knows nothing about another server.
    Optional.ofNullable(region).filter(name -> !name.isBlank()).or(environment::region)
        .or(() -> elsewhere ? Optional.of(S3Environment.REGION_ELSEWHERE) : Optional.empty()).map(Region::of)
        .ifPresent(builder::region);
    if (credentials != null) builder.credentialsProvider(StaticCredentialsProvider.create(credentials));
    try {
      client = builder.build();
    } catch (SdkException failure) {
      throw new IOException(this + ": " + failure.getMessage(), failure);
    }
  }

  /** With a checksum header: a bucket with Object Lock takes no upload without one. */
  @Override
  public void put(String name, byte[] content) throws IOException {
    String md5 = Base64.getEncoder().encodeToString(Digest.MD5.of(content));
    requests.send("PUT " + this + name,
        progress -> client.putObject(request -> request.bucket(bucket).key(prefix + name).contentMD5(md5),
            RequestBody.fromContentProvider(() -> progress.of(new ByteArrayInputStream(content)), content.length,
                "application/octet-stream")));
  }

  @Override
  public byte[] get(String name) throws IOException {
    return requests.send("GET " + this + name, progress -> {
      try (InputStream body = client.getObject(request -> request.bucket(bucket).key(prefix + name))) {
        return progress.of(body).readAllBytes();
      }
    });
  }

  @Override
  public Optional<byte[]> find(String name) throws IOException {
    return requests.send("GET " + this + name, progress -> {
      try (InputStream body = client.getObject(request -> request.bucket(bucket).key(prefix + name))) {
        return Optional.of(progress.of(body).readAllBytes());
      } catch (AwsServiceException refusal) {
        if (refusal.statusCode() != HttpStatusCode.NOT_FOUND) throw refusal;
        return Optional.empty();
      }
    });
  }

  @Override
  public NavigableMap<String, Long> list() throws IOException {
    NavigableMap<String, Long> files = new TreeMap<>();
    Set<String> tokens = new HashSet<>();
    String token = null;
    do {
      ListObjectsV2Request request = ListObjectsV2Request.builder().bucket(bucket).prefix(prefix)
          .continuationToken(token).build();
      ListObjectsV2Response page = requests.send("LIST " + this, _ -> client.listObjectsV2(request));
      page.contents().forEach(file -> files.put(file.key().substring(prefix.length()), file.size()));
      token = page.nextContinuationToken();
      if (token != null && token.isEmpty()) token = null;
      // With a part of the names, a restore would take an older backup for the newest, and a prune would misjudge what it may delete.
      if (token == null ? Boolean.TRUE.equals(page.isTruncated()) : !tokens.add(token))
        throw new IOException("LIST " + this + ": the listing is cut off after " + files.size()
            + " files, and the server gives no new continuation token. It must support ListObjectsV2");
    } while (token != null);
    return files;
  }

  @Override
  public void delete(String name) throws IOException {
    requests.send("DELETE " + this + name,
        _ -> client.deleteObject(request -> request.bucket(bucket).key(prefix + name)));
  }

  @Override
  public void close() { client.close(); }

  @Override
  public String toString() { return SCHEME + bucket + "/" + prefix; }
}
