package io.vertikv.proof.decoders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The short form of {@code trial decoders}. */
class DecodersTest {
  private static final int INPUTS = 200;

  static List<String> decoders() { return TestedDecoders.names(); }

  @ParameterizedTest
  @MethodSource("decoders")
  void aDecoderAcceptsSomeInputsAndRefusesTheOthers(String name) throws IOException, InterruptedException {
    DecoderTally tally = DecoderJudge.judge(TestedDecoders.named(name),
        new DecoderJudge.Plan(1, INPUTS, Duration.ofHours(1), Duration.ofSeconds(10)));
    StringWriter report = new StringWriter();
    assertTrue(DecodersCommand.report(name, tally, new PrintWriter(report)), report::toString);
    assertEquals(INPUTS, tally.accepted() + tally.refused());
    assertTrue(tally.accepted() > INPUTS / 20 && tally.refused() > INPUTS / 20 && tally.distinctErrors() > 1,
        report::toString);
  }

  @Test
  void anUnknownDecoderIsRefusedWithTheListOfNames() {
    StringWriter err = new StringWriter();
    assertEquals(CommandLine.ExitCode.USAGE,
        new CommandLine(new DecodersCommand()).setErr(new PrintWriter(err)).execute("--only", "protobuf,other"));
    assertTrue(err.toString().startsWith("--only = protobuf,other: must be some of resp-request, "), err::toString);
  }
}
