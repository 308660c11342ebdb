package io.vertikv.proof.differential;

import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.run.TrialFailed;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Rounds with the replies of a Redis, to be replayed where that Redis is missing. The file has the commands too, so it
 * stays valid when the generator changes. Its format is RESP, compressed with gzip: an array of rounds, each an array
 * of pipelines, each an array of the client's number, the requests and the replies.
 */
public final class RecordedAnswers {
  private static final int PATIENCE_MILLIS = 20_000;
  /** Leaves out the rounds that provoke long replies. */
  private static final int ROUND_CHARS_MAX = 200_000;

  /** @param unfinished the rounds that ended early, by a refusal or a known difference */
  public record Replay(int commands, int unfinished, List<String> differences) {}

  private RecordedAnswers() {}

  /** Empties the server before each round. Returns the number of recorded commands. */
  public static int record(Server redis, List<Round> rounds, OutputStream file) throws IOException {
    List<Value> recorded = new ArrayList<>();
    int commands = 0;
    for (Round round : rounds) {
      Transcript transcript;
      try (ServerClients clients = new ServerClients(redis, PATIENCE_MILLIS)) {
        transcript = Transcript.of(round, clients);
      } catch (ConnectException ended) {
        throw new TrialFailed("Redis has ended in round " + round.seed(), ended);
      }
      if (transcript.replies().stream().flatMap(List::stream).anyMatch(Value::isNothing))
        throw new TrialFailed("Redis has not answered all of round " + round.seed());
      Value encoded = array(IntStream.range(0, transcript.pipelines().size())
          .mapToObj(i -> encode(transcript.pipelines().get(i), transcript.replies().get(i))).toList());
      if (encoded.encoded().length() > ROUND_CHARS_MAX) continue;
      recorded.add(encoded);
      commands += transcript.replies().stream().mapToInt(List::size).sum();
    }
    try (OutputStream out = new BufferedOutputStream(new GZIPOutputStream(file))) {
      out.write(array(recorded).encoded().getBytes(StandardCharsets.ISO_8859_1));
    }
    return commands;
  }

  /** Empties the server before each round. */
  public static Replay replay(InputStream file, Server server) throws IOException {
    CommandLines table = new CommandLines();
    List<String> differences = new ArrayList<>();
    int commands = 0;
    int unfinished = 0;
    for (Value round : new Replies(new BufferedInputStream(new GZIPInputStream(file))).next().items()) {
      Transcript recorded = new Transcript();
      Transcript played = new Transcript();
      try (ServerClients clients = new ServerClients(server, PATIENCE_MILLIS)) {
        for (Value each : round.items()) {
          Pipeline pipeline = decode(each);
          recorded.add(pipeline, each.items().getLast().items());
          commands += played.add(pipeline, clients.send(pipeline)).size();
        }
      }
      switch (TranscriptComparer.compare(recorded, played, table)) {
        case Comparison.Same _ -> {}
        case Comparison.Refused _ -> unfinished++;
        case Comparison.Different(TestCommand request, Value redis, Value ours) ->
          differences.add("%s%n  recorded %s%n  answered %s".formatted(request, redis.shown(), ours.shown()));
      }
    }
    return new Replay(commands, unfinished, differences);
  }

  /** Without PTTL, whose reply depends on the day of the replay. */
  private static Value encode(Pipeline pipeline, List<Value> replies) {
    List<Integer> kept = IntStream.range(0, replies.size())
        .filter(i -> !pipeline.requests().get(i).word(0).equals("PTTL")).boxed().toList();
    return array(List.of(Value.of(':', "" + pipeline.client()),
        array(kept.stream().map(i -> encode(pipeline.requests().get(i))).toList()),
        array(kept.stream().map(replies::get).toList())));
  }

  private static Value encode(TestCommand request) {
    return array(List.of(Value.of('+', request.form().name()), Value.of(':', request.bound() ? "1" : "0"),
        array(request.words().stream().map(word -> Value.of('$', word)).toList())));
  }

  private static Pipeline decode(Value pipeline) {
    List<TestCommand> requests = pipeline.items().get(1).items().stream().map(Value::items)
        .map(parts -> new TestCommand(parts.getLast().items().stream().map(Value::text).toList(),
            TestCommand.Form.valueOf(parts.getFirst().text()), parts.get(1).text().equals("1")))
        .toList();
    return new Pipeline(Integer.parseInt(pipeline.items().getFirst().text()), requests, 1, false, "");
  }

  private static Value array(List<Value> items) { return Value.of('*', items); }
}
