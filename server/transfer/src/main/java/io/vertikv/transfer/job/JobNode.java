package io.vertikv.transfer.job;

import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.FolderOrigin;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the threads of jobs need of their node. Any thread.
 *
 * @param cluster opens sessions that may do everything, once the front end has started
 * @param gateway the node holds no data, so it neither coordinates nor works
 */
public record JobNode(long store, RespLink.Opener cluster, JobStorages storages, PasswordCipher cipher, boolean gateway,
    int processors, long heapBytes, FolderOrigin folder, BackgroundShare background) {
  /** A unit holds a file both compressed and plain, and in a restore also the buffers of its loader. */
  private static final long HEAP_BYTES_PER_UNIT = 512L << 20;
  private static final Logger LOG = LoggerFactory.getLogger(JobNode.class);

  CopyRuntime runtime() { return cluster.runtime(); }

  /** How many processors a job may keep busy. */
  double cores(JobOrder.NodeShare share) {
    return processors * (share.cpuPercent() / 100.0);
  }

  /** How many units of a job the node works on at a time. */
  int lanes(JobOrder.NodeShare share) {
    return Math.clamp(Math.min((long) Math.ceil(cores(share)), heapBytes / HEAP_BYTES_PER_UNIT), 1, share.threads());
  }

  /** Blocks. */
  BackupStorage open(JobOrder order) throws IOException {
    JobTarget target = order.target();
    TargetSecrets secrets = TargetSecrets.of(target, cipher);
    // A schedule that is in force already has its backups at this node's server.
    boolean isNew = !(order.goal() instanceof JobOrder.Scheduled goal) || goal.step().setsPlan();
    if (isNew && target.isS3() && target.endpoint().isEmpty() && !secrets.accessKeyId().isEmpty()) requireAmazon();
    return secrets.withEncryption(openPlain(target));
  }

  /** An operator who sends credentials and names no server means Amazon's. */
  private void requireAmazon() throws IOException {
    Optional<URI> own = storages.ownEndpoint();
    if (own.isPresent())
      throw new IOException("the job has credentials but names no server, and the node's environment names "
          + own.get().getHost() + " instead of Amazon S3. The node does not send them there; give --s3-endpoint");
  }

  /** Without the encryption. Blocks. */
  BackupStorage openPlain(JobTarget target) throws IOException {
    return storages.open(target, TargetSecrets.of(target, cipher), problem -> LOG.warn("a job: {}", problem));
  }
}
