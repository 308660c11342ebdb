package io.vertikv.client;

import io.vertikv.client.bus.BusMessage;
import io.vertikv.client.bus.Request;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One session of a server, for a transaction. Its commands run in the order in which they were asked for; those that come while an answer is awaited go
 * out together behind it. When a message gets no answer the conversation is over, since nobody knows what became of it.
 */
final class Conversation {
  /** Commands that may wait for their turn. */
  private static final int WAITING_MAX = 10_000;

  private record Asked(List<Buffer> command, Promise<Reply> promise) {}

  private final Line line;
  private List<Asked> waiting = new ArrayList<>();
  private boolean asking;
  private boolean last;
  private VertikvException over;
  private String address = BusMessage.ADDRESS;
  private long name = Request.NEW;

  Conversation(Line line) { this.line = line; }

  Future<Reply> ask(List<Buffer> command) { return ask(command, false); }

  /** The session ends with this command. */
  Future<Reply> end(List<Buffer> command) {
    return ask(command, true);
  }

  private Future<Reply> ask(List<Buffer> command, boolean ends) {
    Asked asked = new Asked(command, Promise.promise());
    synchronized (this) {
      if (last)
        return Future
            .failedFuture(new VertikvException(FailureCode.ERROR, "ERR the transaction has already been ended"));
      if (over != null) return Future.failedFuture(over);
      if (waiting.size() >= WAITING_MAX)
        return Future.failedFuture(new VertikvException(FailureCode.BUSY,
            "BUSY " + WAITING_MAX + " commands wait for earlier ones. This one was not sent."));
      last = ends;
      waiting.add(asked);
    }
    send();
    return asked.promise().future();
  }

  private void send() {
    List<Asked> now;
    boolean ends;
    synchronized (this) {
      if (asking || waiting.isEmpty()) return;
      asking = true;
      now = waiting;
      waiting = new ArrayList<>();
      ends = last;
    }
    line.ask(address, name, ends, now.stream().map(Asked::command).toList())
        .onSuccess(answered -> answered(now, answered))
        .onFailure(failure -> {
          VertikvException why = ends ? (VertikvException) failure : nothingDone((VertikvException) failure);
          end(why);
          now.forEach(asked -> asked.promise().fail(why));
        });
  }

  /** Nothing takes effect before the last command, and that was not sent. */
  private static VertikvException nothingDone(VertikvException failure) {
    return failure.code().nothingDone()
        ? failure
        : new VertikvException(FailureCode.TRY_AGAIN,
            "TRYAGAIN The server did not answer, so the transaction is discarded. Nothing was done.",
            failure);
  }

  private void answered(List<Asked> commands, Line.Answered answered) {
    synchronized (this) {
      asking = false;
      address = answered.address();
      name = answered.conversation();
    }
    if (answered.isLast())
      end(new VertikvException(FailureCode.TRY_AGAIN,
          "TRYAGAIN The server has ended the transaction. Nothing was done."));
    else send();
    for (int i = 0; i < commands.size(); i++)
      Line.outcome(answered.replies().get(i)).onComplete(commands.get(i).promise());
  }

  private void end(VertikvException why) {
    List<Asked> never;
    synchronized (this) {
      over = why;
      never = waiting;
      waiting = new ArrayList<>();
    }
    never.forEach(asked -> asked.promise().fail(why));
  }
}
