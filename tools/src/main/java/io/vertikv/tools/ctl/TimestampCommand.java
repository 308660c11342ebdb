package io.vertikv.tools.ctl;

import io.vertikv.server.admin.PlacementJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vertikv ctl timestamp}; asks nobody. */
@Command(name = "timestamp",
    description = "Decode a timestamp of the cluster: the time, and the counter within the millisecond.")
final class TimestampCommand extends CtlSubcommand {
  @Parameters(paramLabel = "TIMESTAMP")
  private long timestamp;

  @Override
  public Integer call() throws InterruptedException {
    return ctl.run(_ -> show(PlacementJson.timestamp(timestamp),
        (said, out) -> out.printf("%s, number %d%n", said.getString("time"), said.getLong("logical"))));
  }
}
