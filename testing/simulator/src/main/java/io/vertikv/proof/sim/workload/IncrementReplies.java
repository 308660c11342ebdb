package io.vertikv.proof.sim.workload;

import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Matches the counts in one client's replies with the keys of its INCR commands, also in blocks that are followed by more commands. */
final class IncrementReplies {
  private final ObjLongConsumer<String> acknowledged;
  /** The keys that the server has queued since the last MULTI. */
  private final List<String> queued = new ArrayList<>();

  IncrementReplies(ObjLongConsumer<String> acknowledged) { this.acknowledged = acknowledged; }

  /** Takes MULTI, INCR and EXEC in the order of their replies. */
  void answered(List<String> command, WireReply reply) {
    if (command.getFirst().equals("MULTI")) {
      queued.clear();
    } else if (reply.equals(new WireReply.Text("QUEUED"))) {
      queued.add(command.getLast());
    } else if (reply instanceof WireReply.Number(long count)) {
      acknowledged.accept(command.getLast(), count);
    } else if (reply instanceof WireReply.Items(List<WireReply> counts)) {
      for (int i = 0; i < counts.size(); i++) acknowledged.accept(queued.get(i), WireReply.number(counts.get(i)));
    }
  }
}
