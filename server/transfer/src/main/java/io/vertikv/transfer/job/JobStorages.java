package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.BackupStorage;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.function.Consumer;

/** Opens the targets of jobs at one node. Any thread; blocks. */
@FunctionalInterface
public interface JobStorages {
  /**
   * Returns the storage without its encryption.
   *
   * @param warn hears of requests that are repeated
   * @throws IOException this node cannot or must not use the target
   */
  BackupStorage open(JobTarget target, TargetSecrets secrets, Consumer<String> warn) throws IOException;

  /** The server other than Amazon's that this node uses for a target on S3 without an endpoint. */
  default Optional<URI> ownEndpoint() throws IOException {
    return Optional.empty();
  }
}
