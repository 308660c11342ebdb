package io.vertikv.store.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestDispatcherTest {
  private final RequestDispatcher dispatcher = new RequestDispatcher();
  private final RequestDispatcher.RequestHandler echo = (_, payload, answer) -> answer.accept(payload);

  @Test
  void aKindNeedsExactlyOneHandler() {
    dispatcher.place(RequestKind.PROBE, echo);
    assertThrows(IllegalStateException.class, () -> dispatcher.place(RequestKind.PROBE, echo));
    assertThrows(IllegalStateException.class, dispatcher::requireAllKinds);
  }

  @Test
  void aRequestOfALaterVersionGoesToTheHomeLoopAndIsNotAnswered() {
    for (RequestKind kind : RequestKind.values()) dispatcher.place(kind, echo);
    byte[] unknown = {Byte.MAX_VALUE};
    List<byte[]> answers = new ArrayList<>();
    assertEquals(0, dispatcher.groupOf(unknown));
    dispatcher.asked(2, unknown, answers::add);
    assertEquals(List.of(), answers);
  }
}
