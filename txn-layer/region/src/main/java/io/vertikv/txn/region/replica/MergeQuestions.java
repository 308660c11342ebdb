package io.vertikv.txn.region.replica;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.merge.MergeAnswer;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.merge.MergeHost;
import io.vertikv.txn.region.merge.MergeQuestion;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries a {@link MergeQuestion} to a replica that can answer it, on this store or another. One for the store; any loop may ask. */
public final class MergeQuestions implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(MergeQuestions.class);
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** A store may name a leader that has just handed over. */
  private static final int HINTS_MAX = 2;
  private static final MergeAnswer UNKNOWN = new MergeAnswer.Unknown(0);

  /**
   * Where it works.
   *
   * @param home   the loop on which requests of other stores arrive
   * @param stores all that are known; any thread
   */
  public record Environment(long store, Loop home, Function<Loop, Transport> transports,
      Supplier<Collection<Long>> stores) {}

  private final Environment place;
  private final RegionHost host;

  public MergeQuestions(Environment place, RegionHost host) {
    this.place = place;
    this.host = host;
  }

  /** The port of a replica. */
  public MergeHost hostOf(RegionHost.Hosted replica, ReplicaAbsorber absorber) {
    return new MergeHost() {
      @Override
      public void ask(MergeQuestion question, int attempt, Consumer<MergeAnswer> answer) {
        MergeQuestions.this.ask(replica.loop(), question, attempt,
            said -> replica.guard().run(() -> answer.accept(said)));
      }

      @Override
      public void closeRight(MergeEntry.TakeOver entry, Consumer<Runnable> closed) {
        absorber.closeRight(replica, entry, closed);
      }

      @Override
      public Optional<KeyRange> rangeOf(long region) {
        return Optional.ofNullable(host.region(region)).map(found -> found.region().range());
      }
    };
  }

  /** See {@link MergeHost#ask}. On that loop. */
  void ask(Loop loop, MergeQuestion question, int attempt, Consumer<MergeAnswer> answer) {
    int hints = question.wish() == MergeQuestion.Wish.LOOK ? 0 : HINTS_MAX;
    follow(loop, question, place.store, hints, said -> {
      long other = said instanceof MergeAnswer.Unknown ? other(question, attempt) : 0;
      if (other == 0) answer.accept(said);
      else follow(loop, question, other, hints, answer);
    });
  }

  private void follow(Loop loop, MergeQuestion question, long store, int hints, Consumer<MergeAnswer> answer) {
    send(loop, question, store, said -> {
      if (said instanceof MergeAnswer.Unknown(long leader) && leader != 0 && leader != store && hints > 0)
        follow(loop, question, leader, hints - 1, answer);
      else answer.accept(said);
    });
  }

  /** The region's own stores and all stores take turns, since the left region may have moved anywhere. 0: there is no other. */
  private long other(MergeQuestion question, int attempt) {
    Collection<Long> some = attempt % 2 == 0 && question.stores().size() > 1 ? question.stores() : place.stores.get();
    List<Long> others = some.stream().filter(store -> store != place.store).sorted().toList();
    return others.isEmpty() ? 0 : others.get(Math.floorMod(attempt / 2 + attempt % 2, others.size()));
  }

  private void send(Loop loop, MergeQuestion question, long store, Consumer<MergeAnswer> answer) {
    if (store == place.store) {
      answer(question, said -> loop.execute(() -> answer.accept(said)));
      return;
    }
    StoreRequests requests = StoreRequests.within(ANSWER_NANOS, loop, place.transports.apply(loop));
    requests.ask(store, question.encode(), MergeAnswer::decode).start(answer, failure -> {
      LOG.debug("store {} has not answered about the merge of region {}: {}", store, question.right(), failure);
      answer.accept(UNKNOWN);
    });
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    MergeQuestion question;
    try {
      question = MergeQuestion.decode(payload);
    } catch (MalformedBytes unknown) {
      LOG.warn("store {} sent a question about a merge that cannot be decoded: {}", fromStore, unknown.getMessage());
      return;
    }
    answer(question, said -> place.home.execute(() -> {
      answer.accept(said.encode());
      place.transports.apply(place.home).flush();
    }));
  }

  /** @param answer called once, on any thread */
  private void answer(MergeQuestion question, Consumer<MergeAnswer> answer) {
    RegionHost.Hosted owner = host.regionOf(question.start().array());
    RegionHost.Hosted left = owner != null && question.isMergedInto(owner.region())
        ? owner
        : host.before(question.start().array());
    if (left == null) answer.accept(UNKNOWN);
    else left.loop().execute(() -> left.guard().run(() -> left.executor().merges().asked(question, answer)));
  }
}
