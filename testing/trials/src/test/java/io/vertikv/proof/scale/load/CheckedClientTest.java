package io.vertikv.proof.scale.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckedClientTest {
  private static final int PORT = 1;
  private static final WireReply OK = new WireReply.Text("OK");

  private final ErrorTally errors = new ErrorTally();
  private final OneReply server = new OneReply();
  private final CheckedClient client = new CheckedClient(_ -> server, new WrittenKeys(2), errors);

  @Test
  void aReadMustGiveTheLastAcknowledgedValueOfItsKey() {
    WireReply overwritten = set(0, OK);
    WireReply last = set(0, OK);
    WireReply ofOtherKey = set(1, OK);
    assertEquals(List.of(), get(0, last));
    for (WireReply wrong : List.of(overwritten, ofOtherKey, new WireReply.Nil()))
      assertTrue(assertThrows(TrialFailed.class, () -> get(0, wrong)).getMessage().contains("is lost: key:0"));
    assertEquals("no errors", errors.toString());
  }

  @Test
  void aWriteWithAnUnknownOutcomeMayTakeEffectAndARefusedOneMustNot() {
    WireReply acknowledged = set(0, OK);
    WireReply unknown = set(0, new WireReply.Failure("UNKNOWN no answer in time"));
    WireReply refused = set(0, new WireReply.Failure("TRYAGAIN no leader"));
    WireReply unanswered = set(0, null);
    assertFalse(client.isConnected(PORT));
    for (WireReply allowed : List.of(acknowledged, unknown, unanswered)) assertEquals(List.of(), get(0, allowed));
    assertThrows(TrialFailed.class, () -> get(0, refused));
    assertThrows(TrialFailed.class, () -> get(1, unknown));
    assertEquals(List.of(0), get(0, new WireReply.Failure("TRYAGAIN no leader")));
    assertEquals("errors: 2 TRYAGAIN, 1 UNKNOWN, 1 broken connection", errors.toString());
    assertEquals(4, errors.total());
  }

  @Test
  void theRepliesOfOtherCommandsAreCheckedToo() {
    server.reply = new WireReply.Items(List.of(set(0, OK), set(1, OK)));
    assertTrue(client.mget(PORT, List.of(0, 1)));
    assertThrows(TrialFailed.class, () -> client.mget(PORT, List.of(1, 0)));
    assertThrows(TrialFailed.class, () -> client.mget(PORT, List.of(0)));
    server.reply = new WireReply.Number(2);
    assertTrue(client.dbsize(PORT));
    server.reply = new WireReply.Number(1);
    assertThrows(TrialFailed.class, () -> client.dbsize(PORT));
    server.reply = new WireReply.Text("db0:keys=1,");
    assertThrows(TrialFailed.class, () -> client.info(PORT, "db0:keys=2,"));
    assertThrows(TrialFailed.class, () -> set(0, new WireReply.Nil()));
  }

  @Test
  void aWrongReplyToOneClientEndsTheLoad() {
    server.reply = new WireReply.Nil();
    RequestLoad load = new RequestLoad(RequestLoad.Request.GET, 1, 2, List.of(new SlotPorts(PORT)), () -> client);
    assertThrows(TrialFailed.class, load::awaitNextReply);
    assertThrows(TrialFailed.class, load::close);
    assertEquals(0, load.served());
  }

  @Test
  void aClusterClientSendsAKeyToTheMasterOfItsSlot() {
    int slot = SlotPorts.slot(0);
    assertEquals(7, new SlotPorts(PORT, range(slot, slot)).portOf(0));
    assertEquals(PORT, new SlotPorts(PORT, range(0, slot - 1)).portOf(0));
  }

  /** A reply to CLUSTER SLOTS with a master at port 7 and a replica at port 8. */
  private static WireReply range(int first, int last) {
    return items(items(new WireReply.Number(first), new WireReply.Number(last),
        items(new WireReply.Text("127.0.0.1"), new WireReply.Number(7)),
        items(new WireReply.Text("127.0.0.1"), new WireReply.Number(8))));
  }

  private static WireReply items(WireReply... values) { return new WireReply.Items(List.of(values)); }

  /** Returns the value that was sent, as a GET would give it. */
  private WireReply set(int key, WireReply reply) {
    server.reply = reply;
    assertEquals(OK.equals(reply) ? List.of() : List.of(key), client.set(PORT, List.of(key)));
    return new WireReply.Text(server.lastWord);
  }

  private List<Integer> get(int key, WireReply reply) {
    server.reply = reply;
    return client.get(PORT, List.of(key));
  }

  private static final class OneReply implements LoadSession {
    /** Null: the connection breaks. */
    private WireReply reply;
    private String lastWord;

    @Override
    public List<WireReply> ask(List<List<String>> commands) throws IOException {
      lastWord = commands.getLast().getLast();
      if (reply == null) throw new IOException("reset");
      return List.of(reply);
    }

    @Override
    public void close() {}
  }
}
