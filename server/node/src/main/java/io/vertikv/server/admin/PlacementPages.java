package io.vertikv.server.admin;

import static io.vertikv.server.admin.PlacementQuestion.Answer.error;

import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.host.PlacementClient;
import io.vertikv.placement.host.PlacementRequest;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.loop.Loop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.function.Consumer;

/** /placement/… of the admin port: takes the question to the placement leader, whose {@link PlacementAdmin} answers. Any thread. */
public final class PlacementPages {
  static final String PATH = "/placement/";
  private static final long PATIENCE_MILLIS = 5_000;

  private final Loop loop;
  private final PlacementClient client;

  public PlacementPages(Loop loop, PlacementClient client) {
    this.loop = loop;
    this.client = client;
  }

  /** @param page below {@link #PATH} */
  public Future<PlacementQuestion.Answer> ask(boolean change, String page, Map<String, String> parameters) {
    Promise<PlacementQuestion.Answer> promise = Promise.promise();
    String question = new PlacementQuestion(change, page, parameters).text();
    loop.execute(() -> client.ask(new PlacementRequest.Question(question), PATIENCE_MILLIS,
        answer -> promise.complete(told(answer))));
    return promise.future();
  }

  /** Answers PLACEMENT at the Redis port. */
  public void reply(boolean change, String page, Map<String, String> parameters, Consumer<RespReply> then) {
    ask(change, page, parameters).onSuccess(answer -> then.accept(answer.status() == 200
        ? RespReply.bulk(answer.body().encode())
        : RespReply.error((answer.status() == 503 ? ErrorKind.TRY_AGAIN : ErrorKind.ERR)
            .text(answer.body().getString("error", "").replaceAll("\\p{Cntrl}", " ")))));
  }

  /** Reads a page. Call it on the loop, where the answer comes too, perhaps before this returns. */
  public void look(String page, Map<String, String> parameters, long patienceMillis,
      Consumer<PlacementQuestion.Answer> then) {
    String question = new PlacementQuestion(false, page, parameters).text();
    client.ask(new PlacementRequest.Question(question), patienceMillis, answer -> then.accept(told(answer)));
  }

  private static PlacementQuestion.Answer told(PlacementAnswer answer) {
    return switch (answer) {
      case PlacementAnswer.Text(String text) -> PlacementQuestion.Answer.of(text);
      case PlacementAnswer.NotNow(String why) -> error(503, why);
      case PlacementAnswer.Refused(String why) -> error(503, why);
      case PlacementAnswer.Elsewhere _, PlacementAnswer.Done _, PlacementAnswer.OfStore _,
          PlacementAnswer.OfRegions _, PlacementAnswer.NameWanted _, PlacementAnswer.OnTimeline _,
          PlacementAnswer.OffTimeline _, PlacementAnswer.Routes _, PlacementAnswer.Leases _ ->
        error(503, "the placement leader's answer is not understood");
    };
  }
}
