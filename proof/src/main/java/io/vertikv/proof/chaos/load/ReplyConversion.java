package io.vertikv.proof.chaos.load;

import io.vertikv.proof.check.ClientAnswer;
import io.vertikv.proof.run.WireReply.Items;
import io.vertikv.proof.run.WireReply.Nil;
import io.vertikv.proof.run.WireReply.Number;
import io.vertikv.proof.run.WireReply.Text;
import java.util.ArrayList;
import java.util.List;

/** From replies as they came over the wire to answers as the checkers know them. */
final class ReplyConversion {
  private ReplyConversion() {}

  static ClientAnswer done(io.vertikv.proof.run.WireReply reply) {
    if (reply instanceof Text(String value) && value.equals("OK")) return ClientAnswer.DONE;
    throw new ReplyStrange("OK", reply);
  }

  static ClientAnswer number(io.vertikv.proof.run.WireReply reply) {
    if (reply instanceof Number(long value)) return new ClientAnswer.Number(value);
    throw new ReplyStrange("a number", reply);
  }

  static ClientAnswer textOrNil(io.vertikv.proof.run.WireReply reply) {
    if (reply instanceof Text(String value)) return new ClientAnswer.Text(value);
    if (reply instanceof Nil) return ClientAnswer.NIL;
    throw new ReplyStrange("a text or nil", reply);
  }

  static ClientAnswer elements(io.vertikv.proof.run.WireReply reply) {
    List<String> values = new ArrayList<>();
    for (io.vertikv.proof.run.WireReply item : items(reply)) {
      if (!(item instanceof Text(String value))) throw new ReplyStrange("texts", reply);
      values.add(value);
    }
    return new ClientAnswer.Elements(values);
  }

  /** As many as were asked for. */
  static List<io.vertikv.proof.run.WireReply> items(io.vertikv.proof.run.WireReply reply, int count) {
    List<io.vertikv.proof.run.WireReply> items = items(reply);
    if (items.size() != count) throw new ReplyStrange(count + " items", reply);
    return items;
  }

  private static List<io.vertikv.proof.run.WireReply> items(io.vertikv.proof.run.WireReply reply) {
    if (reply instanceof Items(List<io.vertikv.proof.run.WireReply> values)) return values;
    throw new ReplyStrange("several items", reply);
  }

  /** The server sent what no reading expects: a defect, whatever was going on. */
  static final class ReplyStrange extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReplyStrange(String wanted, io.vertikv.proof.run.WireReply reply) {
      super("must be " + wanted + ", is " + reply);
    }
  }
}
