package io.vertikv.tools.ctl;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Instant;
import picocli.CommandLine.Command;

/** {@code vertikv ctl jobs}. */
@Command(name = "jobs",
    description = "Show the backup schedule, the last good backup, the present job and the last ones.")
final class JobStatusCommand extends CtlSubcommand {
  static final String PAGE = "/jobs";

  @Override
  public Integer call() throws InterruptedException {
    return ctl.run(
        client -> show(client.find(PAGE).orElseThrow(() -> new CtlFailed(client.address() + " is too old for jobs")),
            JobStatusCommand::print));
  }

  private static void print(JsonObject said, PrintWriter out) {
    JobsText.print(said, out);
    if (said.getJsonArray("history").isEmpty()) return;
    Table table = new Table("job", "kind", "state", "submitted", "cause");
    each(said.getJsonArray("history"),
        job -> table.row(job.getString("id"), job.getString("kind"), job.getString("state"),
            Instant.ofEpochMilli(job.getLong("submittedMillis")), job.getString("cause")));
    table.dropIfEmpty("cause");
    out.println();
    table.print(out);
  }
}
