package io.vertikv.tools;

import io.vertikv.server.NodeAssembly;
import io.vertikv.server.config.ConfigRefused;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.server.shell.NodeServices;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The one entry point: {@code vertikv COMMAND}. {@link Commands} lists the commands. */
public final class Main {
  /** What a node consists of. */
  private static final NodeServices SERVICES = new NodeAssembly();

  private Main() {}

  public static void main(String[] arguments) { main(arguments, SERVICES); }

  /** The same with other services. */
  public static void main(String[] arguments, NodeServices services) {
    main(arguments, services, List::of);
  }

  /** The same with further picocli commands, which a plain start does not load. */
  public static void main(String[] arguments, NodeServices services, Supplier<List<?>> more) {
    // Programs read what the commands and the log print.
    Locale.setDefault(Locale.ROOT);
    Thread.currentThread().setUncaughtExceptionHandler((thread, defect) -> end(defect));
    int code = run(arguments, services, more);
    if (code != ExitCode.OK) System.exit(code);
    // Otherwise the process ends when its last thread does.
  }

  /** Otherwise a process that has failed would live on for as long as some thread of it does. */
  private static void end(Throwable defect) {
    defect.printStackTrace();
    System.exit(ExitCode.FAILED);
  }

  private static int run(String[] arguments, NodeServices services, Supplier<List<?>> more) {
    Optional<Map<String, String>> plainStart = PlainStart.flags(arguments);
    boolean warmUp = arguments.length == 1 && arguments[0].equals(WarmUp.NAME);
    if (plainStart.isEmpty() && !warmUp) return Commands.toRun(arguments, services, more).execute(arguments);
    PrintWriter out = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    PrintWriter err = TerminalWriter.around(new OutputStreamWriter(System.err, StandardCharsets.UTF_8));
    try {
      return warmUp ? WarmUp.run(services, out) : StartCommand.run(plainStart.get(), services, out, err);
    } catch (ConfigRefused | StartRefused refused) {
      return explain(refused, err);
    }
  }

  static int exitCode(StartRefused refused) { return refused.isPassing() ? ExitCode.TRY_AGAIN : ExitCode.NOT_STARTED; }

  /** Says why, and returns the exit code. What is not a refusal is a defect: it is thrown on, with its stack. */
  static int explain(RuntimeException failure, PrintWriter err) {
    return switch (failure) {
      case ConfigRefused refused -> {
        refused.problems().forEach(problem -> err.println("vertikv: " + problem));
        yield ExitCode.USAGE;
      }
      case StartRefused refused -> {
        err.println("vertikv: " + refused.getMessage());
        yield exitCode(refused);
      }
      default -> throw failure;
    };
  }
}
