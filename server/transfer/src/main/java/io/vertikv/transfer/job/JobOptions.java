package io.vertikv.transfer.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.transfer.backup.BackupKey;
import java.util.Map;
import java.util.TreeMap;

/** Reads the options of JOB BACKUP and JOB RESTORE. Each method throws a {@link CommandError} for a wrong one, and quotes no secret. */
public final class JobOptions {
  /** So little that a backup hardly delays the node's clients. A cluster that is being restored has none. */
  public static final int BACKUP_CPU_PERCENT = 5;
  private static final int BACKUP_BYTES_PER_SECOND = 64 << 20;
  private static final int THREADS = 4;
  private static final int THREADS_MAX = 64;
  private static final int KEEP_HOURS = 48;
  private static final int KEEP_HOURS_MAX = 31 * 24;
  private static final int TIMEOUT_SECONDS = 30;
  private static final int TIMEOUT_SECONDS_MAX = 3_600;
  private static final int RETRY_SECONDS = 120;
  private static final String KEY = "\\p{XDigit}{" + 2 * BackupKey.BYTES + "}";
  /** Without a login, which would be stored in clear text. */
  private static final String ENDPOINT = "https?://[!-~&&[^@]]{1,256}";

  /** The options that are not read yet. */
  private final Map<String, String> left;

  JobOptions(Map<String, String> options) { left = new TreeMap<>(options); }

  /** A client that names the id can repeat its order after a lost reply. Empty: the node chooses. */
  String id() {
    return text("id", "[0-9a-f]{8}", "8 hexadecimal digits");
  }

  TargetSecrets secrets() {
    TargetSecrets secrets = new TargetSecrets(secret("s3-access-key-id"), secret("s3-secret-access-key"),
        secret("s3-session-token"), text("encryption-keys", KEY + "(," + KEY + "){0,63}", "keys in hex, with commas"));
    if (secrets.accessKeyId().isEmpty() != secrets.secretAccessKey().isEmpty())
      throw new CommandError("ERR s3-access-key-id and s3-secret-access-key need each other");
    return secrets;
  }

  /** After {@link #id} and {@link #secrets}. The order has no secrets yet. */
  JobOrder order(ClusterJobs.JobKind kind, String location, String user) {
    boolean restores = kind == ClusterJobs.JobKind.RESTORE;
    JobOrder.NodeShare share = new JobOrder.NodeShare((int) number("threads", THREADS, 1, THREADS_MAX),
        number("bytes-per-second", restores ? 0 : BACKUP_BYTES_PER_SECOND, 0, Long.MAX_VALUE),
        (int) number("cpu-percent", restores ? 100 : BACKUP_CPU_PERCENT, 1, 100));
    JobOrder order = new JobOrder(restores ? restore() : backup(), target(location), share, user);
    if (!left.isEmpty()) throw new CommandError("ERR syntax error: this kind of job lacks one of the options");
    return order;
  }

  private JobOrder.Goal backup() {
    return new JobOrder.BackUp(isOn("incremental"), (int) number("keep-changes", KEEP_HOURS, 1, KEEP_HOURS_MAX));
  }

  private JobOrder.Goal restore() {
    if (left.containsKey("at") && left.containsKey("backup"))
      throw new CommandError("ERR at and backup exclude each other");
    if (left.containsKey("history") && left.containsKey("backup"))
      throw new CommandError("ERR history and backup exclude each other");
    String source = left.containsKey("history")
        ? JobOrder.RestoreTo.HISTORY + text("history", "\\P{Cc}{1,128}", "the name of a history")
        : text("backup", "[\\w-]{1,128}", "the id of a backup");
    return new JobOrder.RestoreTo(number("at", Long.MAX_VALUE, 0, Long.MAX_VALUE), source, isOn("replace"),
        isOn("keep-settings"));
  }

  private JobTarget target(String location) {
    JobTarget target = new JobTarget(location,
        text("s3-endpoint", ENDPOINT, "an http:// or https:// URL without a login"),
        text("s3-region", "[\\w-]{1,64}", "the name of a region"),
        (int) number("s3-timeout", TIMEOUT_SECONDS, 1, TIMEOUT_SECONDS_MAX),
        (int) number("s3-retry-for", RETRY_SECONDS, 0, Integer.MAX_VALUE), "");
    if (!location.matches("(?i)(/|s3://[^/@])\\P{Cc}{0,1024}"))
      throw new CommandError(
          "ERR the target of a job is an absolute folder that all nodes share, or s3://BUCKET/PREFIX");
    if (!target.isS3() && !(target.endpoint().isEmpty() && target.region().isEmpty()))
      throw new CommandError("ERR s3-endpoint and s3-region need a target s3://BUCKET/PREFIX");
    return target;
  }

  private String secret(String name) { return text(name, "[!-~]+", "printable ASCII"); }

  boolean isOn(String name) { return text(name, "(?i)yes|no", "yes or no").equalsIgnoreCase("yes"); }

  /** Empty: the option is not given. */
  private String text(String name, String form, String described) {
    String value = left.remove(name);
    if (value != null && !value.matches(form)) throw new CommandError("ERR " + name + " must be " + described);
    return value == null ? "" : value;
  }

  long number(String name, long otherwise, long min, long max) {
    String range = max == Long.MAX_VALUE ? "a number that is not negative" : "from " + min + " to " + max;
    String value = text(name, "[0-8]?\\d{1,18}", range);
    long number = value.isEmpty() ? otherwise : Long.parseLong(value);
    if (number < min || number > max) throw new CommandError("ERR " + name + " must be " + range);
    return number;
  }
}
