package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.Locale;

/**
 * Where the backups of a job lie.
 *
 * <pre>
 * location sized | endpoint sized | region sized | timeout varint | retry varint | sealed sized
 * </pre>
 *
 * @param location an absolute folder, or {@code s3://BUCKET/PREFIX}
 * @param endpoint empty: Amazon's, or what the node's environment says
 * @param region   empty: that of the node's environment
 * @param sealed   the encrypted {@link TargetSecrets}; empty: there are none
 */
public record JobTarget(String location, String endpoint, String region, int timeoutSeconds, int retrySeconds,
    String sealed) {
  private static final String S3_SCHEME = "s3://";

  public boolean isS3() { return location.toLowerCase(Locale.ROOT).startsWith(S3_SCHEME); }

  JobTarget withSealed(String secrets) {
    return new JobTarget(location, endpoint, region, timeoutSeconds, retrySeconds, secrets);
  }

  void writeTo(ByteWriter out) {
    out.text(location).text(endpoint).text(region).varint(timeoutSeconds).varint(retrySeconds).text(sealed);
  }

  static JobTarget readFrom(ByteReader in) {
    return new JobTarget(in.text(), in.text(), in.text(), (int) in.varint(), (int) in.varint(), in.text());
  }
}
