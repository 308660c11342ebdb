package io.vertikv.resp.job;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import java.util.Map;
import java.util.function.Consumer;

/** What the command JOB asks of the node. Any thread; nothing here blocks. Each method gives its reply to {@code done}, on any thread. */
public interface ClusterJobs {
  CommandError NOT_HERE = new CommandError("ERR this server runs no jobs");

  /** Of a front end without a node around it. */
  ClusterJobs NONE = new ClusterJobs() {};

  enum JobKind { BACKUP, RESTORE }

  enum Control { PAUSE, RESUME, CANCEL }

  /**
   * @param options by their names in lower case; some are secrets
   * @throws CommandError the target or an option is wrong
   */
  default void submit(JobKind kind, String target, Map<String, String> options, String user, Consumer<RespReply> done) {
    throw NOT_HERE;
  }

  /** @param id null: all jobs on record */
  default void list(String id, Consumer<RespReply> done) {
    throw NOT_HERE;
  }

  default void control(Control control, String id, Consumer<RespReply> done) { throw NOT_HERE; }

  /** Sets the backup schedule. The arguments are as for {@link #submit}. */
  default void schedule(String target, Map<String, String> options, String user, Consumer<RespReply> done) {
    throw NOT_HERE;
  }

  default void unschedule(Consumer<RespReply> done) { throw NOT_HERE; }

  default void status(Consumer<RespReply> done) { throw NOT_HERE; }

  /** The reply has the schedule's secrets in clear text. */
  default void exportSchedule(Consumer<RespReply> done) {
    throw NOT_HERE;
  }
}
