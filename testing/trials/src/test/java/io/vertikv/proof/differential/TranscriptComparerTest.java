package io.vertikv.proof.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.generate.TestCommand;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TranscriptComparerTest {
  private static final String BLOCK = "+OK\r\n+QUEUED\r\n+QUEUED\r\n";

  @Test
  void anOrderThatNobodyPromisesMayDiffer() throws IOException {
    List<TestCommand> smembers = List.of(TestCommand.of("smembers", "t1"));
    assertSame(smembers, "*2\r\n$1\r\na\r\n$1\r\nb\r\n", "*2\r\n$1\r\nb\r\n$1\r\na\r\n");
    assertDifferent("smembers t1", smembers, "*2\r\n$1\r\na\r\n$1\r\nb\r\n", "*2\r\n$1\r\nb\r\n$1\r\nc\r\n");
    assertDifferent("lrange l1 0 -1", List.of(TestCommand.of("lrange", "l1", "0", "-1")),
        "*2\r\n$1\r\na\r\n$1\r\nb\r\n", "*2\r\n$1\r\nb\r\n$1\r\na\r\n");
  }

  @Test
  void repliesWithinABlockAreThoseOfItsCommands() throws IOException {
    List<TestCommand> block = List.of(TestCommand.of("MULTI"), TestCommand.of("PTTL", "s1"),
        TestCommand.of("GET", "s1"),
        TestCommand.of("EXEC"));
    assertSame(block, BLOCK + "*2\r\n:99990\r\n$1\r\na\r\n", BLOCK + "*2\r\n:99870\r\n$1\r\na\r\n");
    assertDifferent("GET s1", block, BLOCK + "*2\r\n:99990\r\n$1\r\na\r\n", BLOCK + "*2\r\n:99990\r\n$-1\r\n");
  }

  @Test
  void aMissingReplyIsADifference() throws IOException {
    assertDifferent("PING", List.of(TestCommand.of("PING")), "+PONG\r\n", "");
  }

  @Test
  void whatAClientSendsAgainSaysNothing() throws IOException {
    assertEquals(new Comparison.Refused("TRYAGAIN"),
        compare(List.of(TestCommand.of("GET", "s1")), "$-1\r\n", "-TRYAGAIN no leader\r\n"));
  }

  @Test
  void whatThePagesExplainIsNoDifference() throws IOException {
    Comparison explained = new Comparison.Refused("as explained");
    String refused = "-ERR One or more scores can't be converted into double\r\n";
    List<TestCommand> sort = List.of(TestCommand.of("INCRBYFLOAT", "s1", "1e5000"), TestCommand.of("Sort", "l1"));
    assertEquals(explained, compare(sort, "-ERR no\r\n" + refused, "-ERR no\r\n*0\r\n"));
    assertDifferent("Sort l1", sort, "-ERR no\r\n*0\r\n", "-ERR no\r\n" + refused);
    assertDifferent("SORT l1", List.of(TestCommand.of("SORT", "l1")), refused, "*0\r\n");
    for (String name : List.of("RESTORE", "restore-asking")) {
      List<TestCommand> restore = List.of(TestCommand.of(name, "s1", "9223372036854775807", "x"));
      assertEquals(explained, compare(restore, "+OK\r\n", "-ERR Invalid TTL value, must be >= 0\r\n"));
    }
    List<TestCommand> exec = List.of(TestCommand.of("WATCH", "s1"), TestCommand.of("FLUSHALL"), TestCommand.of("MULTI"),
        TestCommand.of("EXEC"));
    assertDifferent("EXEC", exec, "+OK\r\n+OK\r\n+OK\r\n*-1\r\n", "+OK\r\n+OK\r\n+OK\r\n*0\r\n");
    assertDifferent("EXEC", exec, "+OK\r\n+OK\r\n+OK\r\n*0\r\n", "+OK\r\n+OK\r\n+OK\r\n*-1\r\n");
  }

  private static void assertSame(List<TestCommand> requests, String one, String other) throws IOException {
    assertEquals(new Comparison.Same(), compare(requests, one, other));
  }

  private static void assertDifferent(String request, List<TestCommand> requests, String one, String other)
      throws IOException {
    Comparison.Different different = assertInstanceOf(Comparison.Different.class, compare(requests, one, other));
    assertEquals(request, different.request().toString());
  }

  private static Comparison compare(List<TestCommand> requests, String one, String other) throws IOException {
    Pipeline pipeline = new Pipeline(0, requests, 1, false, "");
    return TranscriptComparer.compare(transcript(pipeline, one), transcript(pipeline, other), new CommandLines());
  }

  private static Transcript transcript(Pipeline pipeline, String replies) throws IOException {
    ByteArrayInputStream in = new ByteArrayInputStream(replies.getBytes(StandardCharsets.ISO_8859_1));
    List<Value> values = new ArrayList<>();
    Replies reader = new Replies(in);
    while (in.available() > 0) values.add(reader.next());
    Transcript transcript = new Transcript();
    transcript.add(pipeline, values);
    return transcript;
  }
}
