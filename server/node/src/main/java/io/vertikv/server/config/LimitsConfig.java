package io.vertikv.server.config;

import io.vertikv.resp.node.RespConfig;
import io.vertikv.server.config.setting.Quantities;
import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import java.util.List;

/** What one client, and all of them together, may ask for. Checked before anything is allocated. */
public record LimitsConfig(int connections, long bulkBytes, int multibulkCount, long inlineBytes,
    long unauthenticatedBulkBytes, int unauthenticatedMultibulkCount, int pipelineCommands, long pipelineBytes,
    long outputBytes, long pipelinesBytes, long inputsBytes, long repliesBytes, long searchMillisMax,
    long queueMillis, Subscribers subscribers) {
  /** How far one subscriber may be behind, and all together. */
  public record Subscribers(long outputBytes, long softOutputBytes, long softMillis, long totalOutputBytes) {}

  static final Setting<Integer> CONNECTIONS = Setting.of("limits.connections",
      SettingType.autoInteger(1, 1_000_000, machine -> machine.budget().connections()), "auto",
      "Maximum number of client connections. Further connections get an error and are closed.",
      "auto: 10000 with 4GiB of memory or more, fewer with less.");
  static final Setting<Long> BULK = Setting.of("limits.bulk-length", SettingType.size(1024, RespConfig.BULK_BYTES_HARD),
      "16MiB",
      "Maximum length of an argument, such as a key or a value.");
  static final Setting<Integer> MULTIBULK = Setting.of("limits.multibulk-count", SettingType.integer(64, 16 << 20),
      "4194304",
      "Maximum number of arguments of one command.");
  static final Setting<Long> INLINE = Setting.of("limits.inline-length", SettingType.size(1024, 1 << 20), "64KiB",
      "Maximum length of an inline command or a protocol line.");
  static final Setting<Long> UNAUTHENTICATED_BULK = Setting.of("limits.unauthenticated-bulk-length",
      SettingType.size(512, RespConfig.BULK_BYTES_HARD), "16KiB",
      "Maximum length of an argument before AUTH, when a password is set.");
  static final Setting<Integer> UNAUTHENTICATED_MULTIBULK = Setting.of("limits.unauthenticated-multibulk-count",
      SettingType.integer(4, 1024), "10",
      "Maximum number of arguments of one command before AUTH, when a password is set.");
  static final Setting<Integer> PIPELINE = Setting.of("limits.pipeline-commands", SettingType.integer(1, 1_000_000),
      "10000",
      "Maximum number of commands in flight per client. At the limit the node stops reading from that client.");
  static final Setting<Long> PIPELINE_BYTES = Setting.of("limits.pipeline-bytes",
      SettingType.autoSize(1 << 20, 1L << 30, machine -> machine.budget().pipeline()), "auto",
      "Maximum bytes of commands in flight per client. At the limit the node stops reading from that client.",
      "Also limits a request, a MULTI block and a transaction. auto: an eighth of the heap, from 17MiB to 64MiB.");
  static final Setting<Long> OUTPUT = Setting.of("limits.output-buffer",
      SettingType.autoSize(64 << 10, 1L << 30, machine -> Math.clamp(machine.heapBytes() / 8, 64L << 20, 1L << 30)),
      "auto",
      "Maximum size of an unstreamed reply, at least 1MiB. While a client has over 1MiB unread, its next replies wait.",
      "auto: an eighth of the heap, at least 64MiB.");
  static final Setting<Long> PIPELINES_BYTES = Setting.of("limits.total-pipeline-bytes",
      SettingType.autoSize(1 << 20, 1L << 40, machine -> machine.budget().pipelines()), "auto",
      "Maximum bytes of commands in flight for all clients. At the limit each client runs one command at a time.",
      "auto: about 3% of the heap.");
  static final Setting<Long> INPUTS_BYTES = Setting.of("limits.total-input-bytes",
      SettingType.autoSize(1 << 20, 1L << 40, machine -> machine.budget().input()), "auto",
      "Maximum bytes of incomplete large requests, transactions, "
          + "watched and blocking keys, and tracking prefixes.",
      "It covers all clients. At the limit, clients that use a large share get BUSY. auto: about 8% of the heap.");
  static final Setting<Long> REPLIES_BYTES = Setting.of("limits.total-output-buffer",
      SettingType.autoSize(1 << 20, 1L << 40, machine -> machine.budget().replies()), "auto",
      "Maximum bytes of large unread replies for all clients. At the limit, commands with large replies get BUSY.",
      "auto: an eighth of the heap.");
  static final Setting<Long> SEARCH_TIME = Setting.of("limits.search-time", SettingType.time(100, 3_600_000), "30s",
      "Maximum time of a query of an index, including its wait for a build. A query's TIMEOUT limits only its work.");
  static final Setting<Long> QUEUE_TIME = Setting.of("limits.queue-time", SettingType.time(0, 10_000), "20ms",
      "How long commands may wait for each other inside the cluster. Further commands wait at their connections.",
      "A shorter time helps light clients under overload, and makes batches smaller. 0: all commands enter at once.");
  static final Setting<Long> SUBSCRIBER_OUTPUT = Setting.of("limits.subscriber-output-buffer",
      SettingType.size(64 << 10, 1L << 40), "32MiB",
      "A subscriber with more unread bytes is disconnected. CONFIG SET "
          + "client-output-buffer-limit changes this and the next two.");
  static final Setting<Long> SUBSCRIBER_SOFT_OUTPUT = Setting.of("limits.subscriber-output-buffer-soft",
      SettingType.size(64 << 10, 1L << 40), "8MiB",
      "Soft limit: a subscriber that stays above it for too long is also disconnected.");
  static final Setting<Long> SUBSCRIBER_SOFT_TIME = Setting.of("limits.subscriber-output-buffer-soft-time",
      SettingType.time(1_000, 86_400_000), "60s",
      "How long a subscriber may stay above limits.subscriber-output-buffer-soft.");
  static final Setting<Long> SUBSCRIBERS_OUTPUT = Setting.of("limits.total-subscriber-output-buffer",
      SettingType.autoSize(1 << 20, 1L << 40, machine -> machine.budget().subscribers()), "auto",
      "Maximum unread bytes of all subscribers. Subscriptions and "
          + "tracked keys each have a limit of the same size.",
      "auto: about 4% of the heap, at most 256MiB.");
  static final List<Setting<?>> SETTINGS = List.of(CONNECTIONS, BULK, MULTIBULK, INLINE, UNAUTHENTICATED_BULK,
      UNAUTHENTICATED_MULTIBULK, PIPELINE, PIPELINE_BYTES, OUTPUT, PIPELINES_BYTES, INPUTS_BYTES, REPLIES_BYTES,
      SEARCH_TIME, QUEUE_TIME, SUBSCRIBER_OUTPUT, SUBSCRIBER_SOFT_OUTPUT, SUBSCRIBER_SOFT_TIME, SUBSCRIBERS_OUTPUT);

  public LimitsConfig {
    if (unauthenticatedBulkBytes > bulkBytes)
      throw new IllegalArgumentException(
          "limits.unauthenticated-bulk-length = %s: must not be over limits.bulk-length, which is %s"
              .formatted(Quantities.size(unauthenticatedBulkBytes), Quantities.size(bulkBytes)));
    if (pipelineBytes < bulkBytes)
      throw new IllegalArgumentException(
          "limits.pipeline-bytes = %s: must be at least limits.bulk-length, which is %s"
              .formatted(Quantities.size(pipelineBytes), Quantities.size(bulkBytes)));
  }

  static LimitsConfig from(SettingValues values) {
    return new LimitsConfig(values.get(CONNECTIONS), values.get(BULK), values.get(MULTIBULK), values.get(INLINE),
        values.get(UNAUTHENTICATED_BULK), values.get(UNAUTHENTICATED_MULTIBULK), values.get(PIPELINE),
        pipelineBytes(values), values.get(OUTPUT), values.get(PIPELINES_BYTES), values.get(INPUTS_BYTES),
        values.get(REPLIES_BYTES), values.get(SEARCH_TIME), values.get(QUEUE_TIME),
        new Subscribers(values.get(SUBSCRIBER_OUTPUT), values.get(SUBSCRIBER_SOFT_OUTPUT),
            values.get(SUBSCRIBER_SOFT_TIME), values.get(SUBSCRIBERS_OUTPUT)));
  }

  /** The default makes room for a limits.bulk-length that was raised. */
  private static long pipelineBytes(SettingValues values) {
    long least = values.isDefault(PIPELINE_BYTES)
        ? Math.min(RespConfig.BULK_BYTES_HARD, values.get(BULK) + (1 << 20))
        : 0;
    return Math.max(least, values.get(PIPELINE_BYTES));
  }
}
