package io.vertikv.resp.admin.copy;

import static io.vertikv.redis.command.CommandSpec.Group.SERVER;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Subject;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.resp.job.ClusterJobs.Control;
import io.vertikv.resp.job.ClusterJobs.JobKind;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.store.version.Feature;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** JOB submits, lists and controls the backups and restores that the nodes run themselves. */
public final class JobCommands {
  private static final int ORDER_BYTES_MAX = 16 << 10;
  private static final CommandError TOO_LONG = new CommandError(
      "ERR the target and the options of a job may have " + ORDER_BYTES_MAX + " bytes");
  private static final CommandError NO_ADMINISTRATOR = new CommandError(ErrorKind.NO_PERMISSION,
      "a job works with the rights of the nodes, so its user needs +@all ~*");

  private static final SessionCommand HELP = SessionCommand.help(
      "JOB <subcommand> [<arg> ...]. See vertikv backup create --on-nodes, and vertikv backup jobs.",
      "BACKUP <target> [<option> <value> ...]", "    Start a backup, and return the job's id.",
      "CANCEL <id>", "    End a job, and remove what it has left unfinished.",
      "EXPORT-SCHEDULE", "    For a standby: return the backup schedule with its credentials and keys.",
      "LIST [<id>]", "    Return the present job and the last ones, as JSON.",
      "PAUSE <id>", "    Stop a job's work until RESUME.",
      "RESTORE <target> [<option> <value> ...]", "    Start a restore, and return the job's id.",
      "RESUME <id>", "    Let a paused job go on.",
      "SCHEDULE <target> FULL-EVERY <seconds> KEEP <count> [INCREMENTAL-EVERY <seconds>] [<option> <value> ...]",
      "    Set the backup schedule. Return OK, or the id of a job that checks the target and then sets it.",
      "STATUS", "    Return the backup schedule, the present job and the last failure, as JSON.",
      "UNSCHEDULE", "    End the backup schedule and its present job. The backups stay.",
      "HELP", "    Print this help.");

  static final CommandSpec COMMAND = CommandSpec.session("JOB", -2).containing(List.of(
      row("BACKUP", -3, "target [(option value)...]", "Starts a backup by the nodes, and returns the job's id."),
      row("CANCEL", 3, "id", "Ends a job, and removes what it has left unfinished."),
      row("EXPORT-SCHEDULE", 2, "", "For a standby: returns the backup schedule with its credentials and keys."),
      CopyCommands.help(),
      row("LIST", -2, "[id]", "Returns the present job and the last ones, as JSON."),
      row("PAUSE", 3, "id", "Stops a job's work until JOB RESUME."),
      row("RESTORE", -3, "target [(option value)...]", "Starts a restore by the nodes, and returns the job's id."),
      row("RESUME", 3, "id", "Lets a paused job go on."),
      row("SCHEDULE", -3, "target [(option value)...]",
          "Sets the backup schedule. Returns OK, or the id of a job that checks the target and then sets it."),
      row("STATUS", 2, "", "Returns the backup schedule, the present job and the last failure, as JSON."),
      row("UNSCHEDULE", 2, "", "Ends the backup schedule and its present job.")))
      .doc(SERVER, "VertiKV", "Depends on subcommand.", "A container for commands on the cluster's jobs.");

  private JobCommands() {}

  private static CommandSpec row(String name, int arity, String syntax, String summary) {
    CommandSpec command = CopyCommands.admin(name, arity).checking(Subject.ALL_KEYS);
    return (syntax.isEmpty() ? command : command.syntax(syntax))
        .with(Flag.LOADING, Flag.SKIP_SLOWLOG).with(Trait.GRANTED_ONLY_AS_ADMIN)
        .doc(SERVER, "VertiKV", "O(1)", summary);
  }

  public static Map<String, SessionCommand> code(ClusterJobs jobs) {
    Map<String, SessionCommand> code = new HashMap<>(Map.of("JOB|HELP", HELP));
    code.put("JOB|LIST", (session, args) -> {
      if (args.count() > 3) throw CommandError.SYNTAX;
      String id = args.count() == 3 ? args.text(2) : null;
      return ask(session, done -> jobs.list(id, done));
    });
    for (JobKind kind : JobKind.values()) code.put("JOB|" + kind, (session, args) -> submit(jobs, kind, session, args));
    for (Control control : Control.values()) {
      code.put("JOB|" + control, (session, args) -> {
        String id = args.text(2);
        return ask(session, done -> jobs.control(control, id, done));
      });
    }
    addSchedule(jobs, code);
    return code;
  }

  private static void addSchedule(ClusterJobs jobs, Map<String, SessionCommand> code) {
    code.put("JOB|SCHEDULE", (session, args) -> {
      Map<String, String> options = options(session, args);
      return ask(session, done -> jobs.schedule(args.text(2), options, session.login().user().name(), done));
    });
    code.put("JOB|STATUS", (session, _) -> ask(session, jobs::status));
    code.put("JOB|UNSCHEDULE", (session, _) -> askAsAdministrator(session, jobs::unschedule));
    code.put("JOB|EXPORT-SCHEDULE", (session, _) -> askAsAdministrator(session, jobs::exportSchedule));
  }

  private static RespReply askAsAdministrator(Session session, Consumer<Consumer<RespReply>> question) {
    if (!session.login().user().mayRunAllOnAllKeys()) throw NO_ADMINISTRATOR;
    return ask(session, question);
  }

  /** A restore repeats any write and defines users, and a backup holds all keys and the hashes of all passwords. */
  private static Map<String, String> options(Session session, Args args) {
    if (!session.login().user().mayRunAllOnAllKeys()) throw NO_ADMINISTRATOR;
    if (args.totalBytes() > ORDER_BYTES_MAX) throw TOO_LONG;
    if (args.count() % 2 == 0) throw CommandError.SYNTAX;
    Map<String, String> options = new HashMap<>();
    for (int i = 3; i < args.count(); i += 2)
      if (options.put(args.text(i).toLowerCase(Locale.ROOT), args.text(i + 1)) != null) throw CommandError.SYNTAX;
    return options;
  }

  private static RespReply submit(ClusterJobs jobs, JobKind kind, Session session, Args args) {
    Map<String, String> options = options(session, args);
    String target = args.text(2);
    String user = session.login().user().name();
    return ask(session, done -> jobs.submit(kind, target, options, user, done));
  }

  private static RespReply ask(Session session, Consumer<Consumer<RespReply>> question) {
    if (!session.frontEnd().supports(Feature.JOBS)) throw Errors.UNKNOWN_TO_SOME;
    return ReplicationCommands.later(session, question);
  }
}
