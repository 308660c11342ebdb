package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** Decoders with a planted fault, for a format of a length, so many bytes and a checksum. */
class DecoderJudgeTest {
  private static final byte[] SAMPLE = {0, 0, 0, 3, 'a', 'b', 'c'};
  private static final int INPUTS = 200;

  /** @param ofLongLength runs if the length exceeds the rest, which only a repaired checksum lets the decoder see */
  private static TestedDecoder decoder(LongConsumer ofLongLength) {
    return new TestedDecoder(_ -> new DecoderSample("sized", SAMPLE, RdbDecoders::withChecksum, input -> {
      byte[] body = Arrays.copyOf(input.bytes(), input.bytes().length - Long.BYTES);
      if (!Arrays.equals(RdbDecoders.withChecksum(body), input.bytes())) throw new MalformedBytes("a wrong checksum");
      ByteReader in = new ByteReader(body);
      int length = in.u32();
      if (length > in.remaining()) ofLongLength.accept(length);
      in.skip(length);
      in.expectEnd();
    }), Vocabulary.of("a b", LengthForm.BIG_ENDIAN), List.of(MalformedBytes.class), new MemoryBound(64 << 10, 4));
  }

  private static DecoderTally judge(TestedDecoder decoder, long seed, long inputs) throws InterruptedException {
    return DecoderJudge.judge(decoder,
        new DecoderJudge.Plan(seed, inputs, Duration.ofHours(1), Duration.ofSeconds(10)));
  }

  private static void assertFinds(String description, LongConsumer fault) throws InterruptedException {
    List<DecoderTally.Fault> faults = judge(decoder(fault), 1, INPUTS).faults();
    assertNotEquals(List.of(), faults);
    for (DecoderTally.Fault found : faults)
      assertTrue(found.description().startsWith(description), found.description());
  }

  private static long endless(long depth) { return depth < 0 ? 0 : 1 + endless(depth + 1); }

  @Test
  void aRightDecoderPasses() throws InterruptedException {
    DecoderTally tally = judge(decoder(_ -> {}), 1, INPUTS);
    assertEquals(List.of(), tally.faults());
    assertEquals(INPUTS, tally.accepted() + tally.refused());
  }

  @Test
  void anExceptionOfAnotherKindFails() throws InterruptedException {
    assertFinds("throws java.lang.IndexOutOfBoundsException", length -> Objects.checkIndex(length, 0));
  }

  @Test
  void anOverflowOfTheStackFails() throws InterruptedException {
    assertFinds("throws java.lang.StackOverflowError", length -> assertEquals(0, endless(length)));
  }

  @Test
  void aLackOfMemoryFails() throws InterruptedException {
    assertFinds("throws java.lang.OutOfMemoryError", _ -> Arrays.fill(new long[Integer.MAX_VALUE], 1));
  }

  /** For a Java with a small heap. The decoder fills the heap with small objects, and keeps them. */
  static void main() throws InterruptedException {
    List<Object> kept = new ArrayList<>();
    PrintWriter out = new PrintWriter(System.out, true, UTF_8);
    DecodersCommand.report("sized", judge(decoder(_ -> {
      kept.add(null);
      while (true) kept.set(0, new Object[]{kept.getFirst(), new byte[100]});
    }), 1, INPUTS), out);
    out.println(kept.size() + " input has filled the heap");
  }

  @Test
  void aHeapThatStaysFullIsReportedWithTheSeed() throws IOException, InterruptedException {
    Process java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx32m",
        "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), getClass().getName())
        .redirectErrorStream(true)
        .start();
    String report = new String(java.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, java.waitFor(), report);
    long seed = judge(decoder(_ -> {
      throw new OutOfMemoryError();
    }), 1, INPUTS).faults().getFirst().damaged().seed();
    assertTrue(report.contains("FAILED: sized (sized) throws java.lang.OutOfMemoryError"), report);
    assertTrue(report.endsWith("--only sized --seed " + seed + " --inputs 1\n1 input has filled the heap\n"), report);
  }

  @Test
  void aSampleThatCannotBeMadeFailsWithItsSeed() throws InterruptedException {
    TestedDecoder right = decoder(_ -> {});
    TestedDecoder withoutSamples = new TestedDecoder(_ -> List.<DecoderSample>of().getFirst(), right.vocabulary(),
        right.ownErrors(), right.memory());
    assertEquals(7, judge(withoutSamples, 7, 1).faults().getFirst().damaged().seed());
  }

  @Test
  void anAllocationBeyondTheBoundFailsAlthoughTheInputIsRefused() throws InterruptedException {
    assertFinds("allocates ", length -> Arrays.fill(new byte[(int) Math.min(length, 1 << 20)], (byte) 1));
  }

  /** One variant with two causes: each of its letters allocates when it is repeated. */
  @Test
  void eachCauseOfAllocationIsReportedAndSoIsTheWorstInput() throws InterruptedException {
    TestedDecoder twoCauses = new TestedDecoder(_ -> new DecoderSample("letters", new byte[1], input -> {
      String text = new String(input.bytes(), UTF_8);
      if (text.contains("a".repeat(100)) || text.contains("b".repeat(100)))
        Arrays.fill(new byte[256 * text.length()], (byte) 1);
    }), Vocabulary.of("a b", LengthForm.BIG_ENDIAN), List.of(), new MemoryBound(16 << 10, 16));
    DecoderTally tally = judge(twoCauses, 1, INPUTS);
    List<String> inputs = tally.faults().stream().map(fault -> new String(fault.damaged().input().bytes(), UTF_8))
        .toList();
    for (String letter : List.of("a", "b"))
      assertTrue(inputs.stream().anyMatch(input -> input.length() < 2_000 && input.contains(letter.repeat(100))),
          letter);
    assertEquals(tally.boundShareMax(),
        tally.faults().stream().mapToDouble(DecoderTally.Fault::boundShare).max().orElseThrow());
  }

  @Test
  void errorsFromOnePlaceDifferByTheirMessagesAndOnlyAFewAreReported() throws InterruptedException {
    DecoderTally tally = judge(decoder(length -> {
      throw new IllegalStateException("cause " + (char) ('a' + length % 23));
    }), 1, 10 * INPUTS);
    assertEquals(DecoderTally.KINDS_MAX + 1, tally.faults().stream().map(DecoderTally.Fault::kind).distinct().count());
  }

  @Test
  void anInputThatDoesNotEndFails() throws InterruptedException {
    TestedDecoder spinning = decoder(_ -> {
      while (!Thread.currentThread().isInterrupted()) Thread.onSpinWait();
    });
    DecoderTally tally = DecoderJudge.judge(spinning,
        new DecoderJudge.Plan(1, INPUTS, Duration.ofHours(1), Duration.ofMillis(100)));
    assertEquals(1, tally.failed());
    assertTrue(tally.faults().getFirst().description().startsWith("does not end"));
  }

  @Test
  void theReportNamesASeedThatReplaysTheInput() throws InterruptedException {
    TestedDecoder faulty = decoder(length -> Objects.checkIndex(length, 0));
    DecoderTally tally = judge(faulty, 1, INPUTS);
    SampleDamage.Damaged found = tally.faults().getFirst().damaged();
    StringWriter report = new StringWriter();
    assertFalse(DecodersCommand.report("sized", tally, new PrintWriter(report)));
    assertTrue(report.toString().contains("trial decoders --only sized --seed " + found.seed() + " --inputs 1"),
        report::toString);
    assertArrayEquals(found.input().bytes(),
        judge(faulty, found.seed(), 1).faults().getFirst().damaged().input().bytes());
  }

  @Test
  void thePiecesOfAnInputAreItsBytes() {
    for (long seed = 0; seed < INPUTS; seed++) {
      DecoderInput input = SampleDamage.of(decoder(_ -> {}), seed).input();
      ByteWriter joined = new ByteWriter();
      input.pieces().forEach(joined::raw);
      assertArrayEquals(input.bytes(), joined.toByteArray());
    }
  }
}
