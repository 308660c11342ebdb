package io.vertikv.tools.load;

import io.vertikv.server.shell.ExitCode;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.nio.file.FileSystemException;
import picocli.CommandLine;

/** Runs a long command with a {@link Report}, and turns its end into an exit code. */
public final class Reports {
  /** What a command does. */
  @FunctionalInterface
  public interface Work {
    void run(Report report) throws IOException;
  }

  private Reports() {}

  /** Returns the exit code. */
  public static int run(CommandLine command, Work work) {
    Report report = new Report(command.getOut(), command.getErr());
    try (StopNotice notice = new StopNotice(command.getErr(), report::leftBehind, report.writes()::stop)) {
      return run(work, report, notice);
    } catch (IllegalArgumentException refused) {
      report.warn(refused.getMessage());
      return ExitCode.USAGE;
    } catch (IOException failure) {
      report.warn(failure instanceof FileSystemException ? failure.toString() : failure.getMessage());
      return ExitCode.FAILED;
    }
  }

  private static int run(Work work, Report report, StopNotice notice) throws IOException {
    try {
      work.run(report);
    } catch (Exception failure) {
      // Libraries report an interrupt with exceptions of any kind.
      if (notice.isSignalled()) return ExitCode.FAILED;
      throw failure;
    }
    if (report.losses() > 0) report.warn("left out in all: " + report.losses());
    return report.losses() == 0 ? ExitCode.OK : ExitCode.INCOMPLETE;
  }
}
