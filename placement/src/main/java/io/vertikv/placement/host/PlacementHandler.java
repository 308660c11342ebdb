package io.vertikv.placement.host;

import io.vertikv.placement.cluster.CommandOutcome;
import io.vertikv.placement.cluster.CommandResult;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.placement.timeline.Timelines;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Answers what stores ask about placement, and takes the orders of its leader; on the group's loop. */
public final class PlacementHandler implements RequestDispatcher.RequestHandler {
  /** Answers an operator's question where the group is led. */
  @FunctionalInterface
  public interface Questions {
    void asked(String text, Consumer<String> answer);
  }

  /** Runs a command on the retention leases where the group is led. */
  @FunctionalInterface
  public interface LeaseCommands {
    void asked(Bytes command, Consumer<PlacementAnswer> answer);
  }

  private final PlacementHost host;
  private final LongSupplier leaderStore;
  private final Consumer<List<Order>> obey;
  private final Questions questions;
  private final Timelines timeline;
  private final Transport transport;
  private LeaseCommands leases = (_, answer) -> answer
      .accept(new PlacementAnswer.Refused("this store keeps no leases"));

  /**
   * @param leaderStore where the group is led, 0: not known
   * @param obey takes orders for regions that are led on this store
   * @param timeline answers where the group is led, on this loop
   * @param transport is flushed for answers
   */
  public PlacementHandler(PlacementHost host, LongSupplier leaderStore, Consumer<List<Order>> obey, Questions questions,
      Timelines timeline, Transport transport) {
    this.host = host;
    this.leaderStore = leaderStore;
    this.obey = obey;
    this.questions = questions;
    this.timeline = timeline;
    this.transport = transport;
  }

  /** Before the start. */
  public void keepLeasesWith(LeaseCommands keeper) { leases = keeper; }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    Consumer<PlacementAnswer> reply = said -> {
      answer.accept(PlacementWire.encode(said));
      transport.flush();
    };
    PlacementRequest request;
    try {
      request = PlacementWire.request(payload);
    } catch (MalformedBytes e) {
      reply.accept(new PlacementAnswer.Refused(e.getMessage()));
      return;
    }
    answer(request, reply);
  }

  /** For this store's own requests as well. */
  void answer(PlacementRequest request, Consumer<PlacementAnswer> reply) {
    switch (request) {
      // A new node of release 1.0.0 sends its name only when it is asked for it.
      case PlacementRequest.Register _ -> reply.accept(host.leads() ? new PlacementAnswer.NameWanted() : elsewhere());
      case PlacementRequest.RegisterNamed register -> {
        if (host.leads()) host.register(register, said -> reply.accept(told(said)));
        else reply.accept(elsewhere());
      }
      case PlacementRequest.OfStore of -> reply.accept(orElsewhere(host.heard(of)));
      case PlacementRequest.OfRegions of -> reply.accept(orElsewhere(host.heard(of)));
      case PlacementRequest.Routes routes -> {
        if (host.leads()) host.routes(routes, reply);
        else reply.accept(elsewhere());
      }
      case PlacementRequest.Orders of -> {
        obey.accept(of.orders());
        reply.accept(new PlacementAnswer.Done());
      }
      case PlacementRequest.Confirm(FeedReport report) -> {
        if (host.leads()) timeline.confirm(report, outcome -> reply.accept(told(outcome)));
        else reply.accept(elsewhere());
      }
      case PlacementRequest.Leases(Bytes command) -> {
        if (host.leads()) leases.asked(command, reply);
        else reply.accept(elsewhere());
      }
      case PlacementRequest.Question(String text) -> {
        if (host.leads()) questions.asked(text, said -> reply.accept(new PlacementAnswer.Text(said)));
        else reply.accept(elsewhere());
      }
    }
  }

  private PlacementAnswer orElsewhere(Optional<PlacementAnswer> said) { return said.orElseGet(this::elsewhere); }

  private PlacementAnswer elsewhere() { return new PlacementAnswer.Elsewhere(leaderStore.getAsLong()); }

  private static PlacementAnswer told(Timelines.Outcome outcome) {
    return switch (outcome) {
      case Timelines.Confirmed(long id) -> new PlacementAnswer.OnTimeline(id);
      case Timelines.OtherTimeline _ -> new PlacementAnswer.OffTimeline();
      case Timelines.Unconfirmed(String why) -> new PlacementAnswer.NotNow(why);
    };
  }

  private static PlacementAnswer told(CommandOutcome outcome) {
    return switch (outcome) {
      case CommandOutcome.Decided(CommandResult.Refused(String why)) -> new PlacementAnswer.Refused(why);
      case CommandOutcome.Decided _ -> new PlacementAnswer.Done();
      case CommandOutcome.NotLeader(long leader) -> new PlacementAnswer.Elsewhere(leader);
      case CommandOutcome.Unavailable(String why) -> new PlacementAnswer.NotNow(why);
      case CommandOutcome.Unknown _ -> new PlacementAnswer.NotNow("the leader has changed meanwhile");
    };
  }
}
