package io.vertikv.resp.change;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Keyspace;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Effects;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The two steps that make a region's counters true for its own keys. */
public sealed interface CounterTask extends RegionTask {
  /** Reads all keys of the region, beside its writes. Answers each wrong counter, and what it lacks. */
  record Verify(int databases) implements CounterTask {
    @Override
    public RespReply run(Tx tx, byte[] from) {
      List<RespReply> errors = new ArrayList<>();
      Keyspace.counterErrors(tx, databases)
          .forEach(
              (counter, lacking) -> Collections.addAll(errors, RespReply.integer(counter), RespReply.integer(lacking)));
      return RespReply.array(errors);
    }

    @Override
    public void writeTo(ByteWriter out) { out.u8(13).u16(databases); }
  }

  /** Writes leave a counter's error as it is, so the correction holds unless a flush, a merge or another correction came between. */
  record Correct(List<Effects.Count> corrections) implements CounterTask {
    /** @param errors the answer to {@link Verify} */
    public static Correct of(RespReply errors) {
      List<Long> figures = ((RespReply.Array) errors).items().stream().map(item -> ((RespReply.Int) item).value())
          .toList();
      List<Effects.Count> corrections = new ArrayList<>();
      for (int i = 0; i < figures.size(); i += 2)
        corrections.add(new Effects.Count(figures.get(i).intValue(), figures.get(i + 1)));
      return new Correct(corrections);
    }

    static Correct readFrom(ByteReader in) {
      return new Correct(in.list(in.count(), each -> new Effects.Count((int) each.varint(), each.u64())));
    }

    @Override
    public boolean writes() { return true; }

    @Override
    public RespReply run(Tx tx, byte[] from) {
      for (Effects.Count correction : corrections) tx.count(correction.counter(), correction.delta());
      return RespReply.OK;
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(14).varint(corrections.size());
      for (Effects.Count correction : corrections) out.varint(correction.counter()).u64(correction.delta());
    }
  }
}
