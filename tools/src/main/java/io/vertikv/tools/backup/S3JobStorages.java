package io.vertikv.tools.backup;

import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.job.JobStorages;
import io.vertikv.transfer.job.JobTarget;
import io.vertikv.transfer.job.TargetSecrets;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** Gives a node the storage on S3, for its jobs. The node finds this class as a service. */
public final class S3JobStorages implements JobStorages {
  @Override
  public BackupStorage open(JobTarget target, TargetSecrets secrets, Consumer<String> warn) throws IOException {
    return new S3Storage(target.location(), target.endpoint().isEmpty() ? null : URI.create(target.endpoint()),
        target.region().isEmpty() ? null : target.region(), credentials(secrets),
        new S3Requests(Duration.ofSeconds(target.timeoutSeconds()), Duration.ofSeconds(target.retrySeconds()), warn));
  }

  @Override
  public Optional<URI> ownEndpoint() throws IOException { return S3Environment.read().endpoint(); }

  /** Null: those of the node. */
  private static AwsCredentials credentials(TargetSecrets secrets) {
    if (secrets.accessKeyId().isEmpty()) return null;
    return secrets.sessionToken().isEmpty()
        ? AwsBasicCredentials.create(secrets.accessKeyId(), secrets.secretAccessKey())
        : AwsSessionCredentials.create(secrets.accessKeyId(), secrets.secretAccessKey(), secrets.sessionToken());
  }
}
