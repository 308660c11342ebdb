package io.vertikv.proof.decoders;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The short form of {@code trial decoders}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DecodersTest {
  private static final int INPUTS = 200;
  private static final int REPLAYS = 40;
  private final Map<String, TestedDecoder> made = new HashMap<>();

  static List<String> decoders() { return TestedDecoders.names(); }

  /** Some decoders take long to make their samples. */
  private TestedDecoder shared(String name) throws IOException {
    if (!made.containsKey(name)) made.put(name, TestedDecoders.named(name));
    return made.get(name);
  }

  @ParameterizedTest
  @MethodSource("decoders")
  void aDecoderAcceptsSomeInputsAndRefusesTheOthers(String name) throws IOException, InterruptedException {
    DecoderTally tally = DecoderJudge.judge(shared(name),
        new DecoderJudge.Plan(1, INPUTS, Duration.ofHours(1), Duration.ofSeconds(10)));
    StringWriter report = new StringWriter();
    assertTrue(DecodersCommand.report(name, tally, new PrintWriter(report)), report::toString);
    assertEquals(INPUTS, tally.accepted() + tally.refused());
    assertTrue(tally.accepted() > INPUTS / 20 && tally.refused() > INPUTS / 20 && tally.distinctErrors() > 1,
        report::toString);
  }

  /** Damage to a sample that is always refused would never get behind the check that refuses it. */
  @ParameterizedTest
  @MethodSource("decoders")
  void eachVariantHasAnUndamagedSampleThatIsAccepted(String name) throws IOException {
    TestedDecoder decoder = shared(name);
    Map<String, Exception> refusals = new TreeMap<>();
    Set<String> accepted = new HashSet<>();
    for (int seed = 1; seed <= INPUTS; seed++) {
      DecoderSample sample = decoder.samples().apply(new SplittableRandom(seed));
      if (accepted.contains(sample.variant())) continue;
      try {
        sample.call().decode(new DecoderInput(sample.seal().apply(sample.bytes()), seed));
        accepted.add(sample.variant());
      } catch (IOException | RuntimeException refusal) {
        refusals.put(sample.variant(), refusal);
      }
    }
    refusals.keySet().removeAll(accepted);
    assertEquals(Map.of(), refusals);
  }

  @ParameterizedTest
  @MethodSource("decoders")
  void aSeedGivesTheSameInputInAnotherRun(String name) throws IOException {
    TestedDecoder first = shared(name);
    TestedDecoder second = TestedDecoders.named(name);
    List<byte[]> inputs = LongStream.range(0, REPLAYS).mapToObj(seed -> SampleDamage.of(first, seed).input().bytes())
        .toList();
    // The order is another, because a replay has no earlier inputs.
    for (int seed = REPLAYS - 1; seed >= 0; seed--)
      assertArrayEquals(inputs.get(seed), SampleDamage.of(second, seed).input().bytes(), "seed " + seed);
  }

  @Test
  void anUnknownDecoderIsRefusedWithTheListOfNames() {
    StringWriter err = new StringWriter();
    assertEquals(CommandLine.ExitCode.USAGE,
        new CommandLine(new DecodersCommand()).setErr(new PrintWriter(err)).execute("--only", "protobuf,other"));
    assertTrue(err.toString().startsWith("--only = protobuf,other: must be some of resp-request, "), err::toString);
  }
}
