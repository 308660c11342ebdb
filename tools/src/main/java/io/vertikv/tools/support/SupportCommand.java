package io.vertikv.tools.support;

import io.vertikv.server.config.Variables;
import io.vertikv.server.node.ProductVersion;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.tools.ctl.AdminLogin;
import io.vertikv.tools.ctl.CtlFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv support}. */
@Command(name = "support", sortOptions = false,
    header = "Write one archive with the state of all nodes, for a bug report.",
    description = "It has status, settings, metrics, thread dumps and recent logs, and no secrets, keys or values. "
        + "It needs no quorum. Exit code 4: the archive is written, but lacks the listed parts.")
public final class SupportCommand implements Callable<Integer> {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
      .withZone(ZoneOffset.UTC);

  @CommandLine.Spec
  private CommandLine.Model.CommandSpec spec;

  @Option(names = {"--admin", "--endpoint"}, defaultValue = "127.0.0.1:9379", split = ",", paramLabel = "HOST:PORT",
      description = "Admin port of any node, by default ${DEFAULT-VALUE}. Name several if the nodes cannot reach each other.")
  private List<String> admins;

  @Option(names = {"-o", "--output"}, paramLabel = "FILE",
      description = "A new ZIP file, by default vertikv-support-TIME.zip.")
  private Path output;

  @CommandLine.Mixin
  private AdminLogin login;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Override
  public Integer call() throws InterruptedException {
    Instant now = Instant.now();
    Path file = output == null ? Path.of("vertikv-support-" + STAMP.format(now) + ".zip") : output;
    if (admins.stream().anyMatch(each -> each.contains("@")))
      throw refused("--admin takes no login: use --user and " + Variables.CTL_PASSWORD);
    if (Files.exists(file)) throw refused(file + " exists: name a new file with --output");
    if (file.toString().matches(".*\\.(tar|gz|tgz)"))
      throw refused("the archive is a ZIP file: end --output with .zip");
    PrintWriter err = spec.commandLine().getErr();
    try (SupportArchive archive = new SupportArchive(file)) {
      String collected = new SupportRun(archive).collect(admins.stream().distinct().map(login::client).toList());
      archive.finish(collected + ", collected at " + now + " by VertiKV " + ProductVersion.number());
      archive.missing().forEach(err::println);
      spec.commandLine().getOut().println("wrote " + file + ": " + collected);
      spec.commandLine().getOut().flush();
      return archive.missing().isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
    } catch (CtlFailed failure) {
      err.println("vertikv: " + failure.getMessage());
    } catch (IOException failure) {
      err.println("vertikv: " + file + " cannot be written: " + failure);
    }
    return ExitCode.FAILED;
  }

  private CommandLine.ParameterException refused(String why) {
    return new CommandLine.ParameterException(spec.commandLine(), why);
  }
}
