package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.FolderStorage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * The storages of a real node. The client for S3 belongs to the tools, which register it as a service of {@link JobStorages}.
 *
 * @param data     the node's data folder
 * @param embedded the node runs in another program, and has no client for S3
 */
public record NodeStorages(Path data, boolean embedded) implements JobStorages {
  @Override
  public BackupStorage open(JobTarget target, TargetSecrets secrets, Consumer<String> warn) throws IOException {
    if (!target.isS3()) return new FolderStorage(outsideOfData(Path.of(target.location())));
    return s3().orElseThrow(() -> new IOException(target.location() + ": an embedded node has no client for s3://"))
        .open(target, secrets, warn);
  }

  @Override
  public Optional<URI> ownEndpoint() throws IOException {
    Optional<JobStorages> s3 = s3();
    return s3.isPresent() ? s3.get().ownEndpoint() : Optional.empty();
  }

  private Optional<JobStorages> s3() {
    return embedded ? Optional.empty() : ServiceLoader.load(JobStorages.class).findFirst();
  }

  /** Another node's data folder on this machine counts too. Links are followed as far as the folder exists. */
  private Path outsideOfData(Path named) throws IOException {
    Path folder = named.normalize();
    Path existing = folder;
    while (!Files.exists(existing)) existing = existing.getParent();
    Path own = data.toRealPath();
    for (Path above = existing.toRealPath(); above != null; above = above.getParent())
      if (above.equals(own) || (Files.exists(above.resolve("VERSION")) && Files.isDirectory(above.resolve("engine"))))
        throw new IOException(folder + " lies in the data folder " + above + " of a node");
    return folder;
  }
}
