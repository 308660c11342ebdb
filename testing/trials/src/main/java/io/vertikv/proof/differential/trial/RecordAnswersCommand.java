package io.vertikv.proof.differential.trial;

import io.vertikv.proof.differential.RecordedAnswers;
import io.vertikv.proof.differential.Round;
import io.vertikv.proof.differential.Server;
import io.vertikv.proof.differential.generate.RoundGenerator;
import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial record-answers}. */
@Command(name = "record-answers", header = "Record the replies of Redis' modules to generated commands.",
    description = "Starts the redis-server 8 of the PATH with the modules, plays the differential test's "
        + "rounds of each type, and writes one file for each type. "
        + "ModuleAnswersTest replays the files without a Redis.")
public final class RecordAnswersCommand extends TrialCommand {
  @Option(names = "--module", paramLabel = "FILE", required = true,
      description = "A module that Redis loads. May be repeated.")
  private List<Path> modules;

  @Option(names = "--types", split = ",", paramLabel = "TYPE", required = true,
      description = "The module types, named as TYPE answers.")
  private List<String> types;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "40",
      description = "For each type. Default: ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(names = "--into", paramLabel = "FOLDER", defaultValue = "testing/system-tests/src/test/resources/answers",
      description = "Default: ${DEFAULT-VALUE}.")
  private Path folder;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--rounds", rounds, 1);
    for (String type : types) check(TestedTypes.named(type).isPresent(), "--types: there is no " + type);
    for (Path module : modules) check(Files.isRegularFile(module), "--module = " + module + ": is no file");
    check(Files.isDirectory(folder), "--into = " + folder + ": is no folder");
    Optional<Path> program = PeerProgram.REDIS_8.installed();
    check(program.isPresent(), PeerProgram.REDIS_8.missing());
    try (RedisProcess process = RedisProcess.start(program.orElseThrow(), RedisProcess.loading(modules))) {
      Server redis = new Server("redis", List.of(process.address()), Credentials.NONE, true);
      for (String type : types) record(redis, TestedTypes.named(type).orElseThrow(), out);
    }
    return true;
  }

  private void record(Server redis, TestedType type, PrintWriter out) throws IOException {
    CommandLines table = new CommandLines();
    List<Round> drawn = LongStream.range(0, rounds).mapToObj(seed -> RoundGenerator.ofType(type, seed, table)).toList();
    Path file = folder.resolve(type.name() + ".gz");
    try (OutputStream bytes = Files.newOutputStream(file)) {
      int commands = RecordedAnswers.record(redis, drawn, bytes);
      out.printf("%s: %,d commands in %,d bytes%n", file, commands, Files.size(file));
    }
  }
}
