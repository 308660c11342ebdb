package io.vertikv.proof.chaos.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AnswerCheckTest {
  private static final int DOCUMENTS = 20;
  private static final AnswerCheck ALL = new AnswerCheck(_ -> true, null);

  private final List<DocumentVersion> states = new ArrayList<>(
      IntStream.range(0, DOCUMENTS).mapToObj(document -> DocumentVersion.written(document, 0)).toList());
  private final WriteLedger ledger = new WriteLedger(states);

  /** The right answer for the states. */
  private List<AnswerCheck.Found> answer(AnswerCheck check) {
    return new ArrayList<>(states.stream().filter(state -> state.exists() && check.filter().test(state))
        .map(state -> new AnswerCheck.Found(state.document(), state.version(),
            check.centre() == null ? 0 : check.centre().distanceTo(state)))
        .sorted(Comparator.comparingDouble(AnswerCheck.Found::distance))
        .limit(check.centre() == null ? DOCUMENTS : AnswerCheck.NEAREST).toList());
  }

  private WriteLedger.Entry write(int document, boolean deletes) {
    WriteLedger.Entry write = ledger.begin(document, deletes);
    states.set(document, write.state());
    return write;
  }

  private String verdict(AnswerCheck check, List<AnswerCheck.Found> answer) {
    return check.violation(answer, ledger, ledger.now(), ledger.now()).orElse("right");
  }

  @Test
  void anAcknowledgedWriteMustBeFound() {
    ledger.acknowledged(write(3, true));
    List<AnswerCheck.Found> stale = answer(ALL);
    ledger.acknowledged(write(3, false));
    assertEquals("misses document 3, which is [version 1]", verdict(ALL, stale));
    assertEquals("right", verdict(ALL, answer(ALL)));
  }

  @Test
  void aReplacedWriteIsForgottenOnlyWhenNoOpenReadMaySeeIt() {
    long began = ledger.beginRead();
    ledger.acknowledged(write(3, false));
    write(3, false);
    ledger.forgetReplaced();
    assertEquals(List.of(2, 1, 0), versionsOfDocument3Since(began));
    ledger.endRead(began);
    ledger.forgetReplaced();
    assertEquals(List.of(2, 1), versionsOfDocument3Since(began));
  }

  private List<Integer> versionsOfDocument3Since(long began) {
    return ledger.possible(3, began, ledger.now()).stream().map(DocumentVersion::version).toList();
  }

  @Test
  void aDeletedOrReplacedVersionMustNotBeFound() {
    List<AnswerCheck.Found> stale = answer(ALL);
    ledger.acknowledged(write(3, false));
    assertTrue(verdict(ALL, stale).endsWith("but the document is [version 1]"));
    stale = answer(ALL);
    ledger.acknowledged(write(3, true));
    assertTrue(verdict(ALL, stale).endsWith("but the document is [deleted]"));
  }

  @Test
  void aNewRowThatWasFoundByItsOldTagIsWrong() {
    AnswerCheck byOldTag = QueryForm.TAG.check(states.get(3));
    ledger.acknowledged(write(3, false));
    List<AnswerCheck.Found> answer = answer(byOldTag);
    answer.add(new AnswerCheck.Found(3, 1, 0));
    assertTrue(verdict(byOldTag, answer).endsWith("[version 1, which does not match]"));
  }

  @Test
  void aDoubledOrInventedDocumentIsWrong() {
    List<AnswerCheck.Found> answer = answer(ALL);
    answer.add(answer.getFirst());
    assertEquals("returns document 0 twice", verdict(ALL, answer));
    answer.set(DOCUMENTS, new AnswerCheck.Found(DOCUMENTS, 0, 0));
    assertEquals("returns document 20, which nobody has written", verdict(ALL, answer));
  }

  @Test
  void aWriteDuringTheQueryMayBeSeenOrNotAndALaterOneMayNot() {
    List<AnswerCheck.Found> before = answer(ALL);
    long began = ledger.now();
    ledger.acknowledged(write(3, false));
    long ended = ledger.now();
    assertEquals(Optional.empty(), ALL.violation(before, ledger, began, ended));
    assertEquals(Optional.empty(), ALL.violation(answer(ALL), ledger, began, ended));
    ledger.acknowledged(write(3, false));
    assertTrue(ALL.violation(answer(ALL), ledger, began, ended).isPresent());
  }

  @Test
  void anUnknownWriteMayAppearAtAnyTimeAndARefusedOneNever() {
    ledger.unknown(write(3, false));
    List<AnswerCheck.Found> late = answer(ALL);
    ledger.acknowledged(write(3, false));
    assertEquals("right", verdict(ALL, late));
    ledger.refused(write(3, false));
    assertTrue(verdict(ALL, answer(ALL)).endsWith("but the document is [version 2, version 1]"));
  }

  @Test
  void theNearestNeighboursMustBeCompleteAndAtTheirDistances() {
    AnswerCheck nearest = QueryForm.KNN.check(DocumentVersion.written(3, 1));
    List<AnswerCheck.Found> stale = answer(nearest);
    stale.removeIf(found -> found.document() == 3);
    ledger.acknowledged(write(3, false));
    List<AnswerCheck.Found> answer = answer(nearest);
    assertEquals("right", verdict(nearest, answer));
    assertTrue(verdict(nearest, stale).startsWith("misses document"));
    assertTrue(verdict(nearest, answer.subList(0, AnswerCheck.NEAREST - 1)).startsWith("misses document"));
    answer.set(0, new AnswerCheck.Found(3, 1, 0.01));
    assertTrue(verdict(nearest, answer).contains("version 1 at the distance"));
  }

  @Test
  void aGroupOfTwoCopiesAndAWrongTotalAreFoundInReplies() {
    WireReply group = new WireReply.Items(
        Stream.of("id", "0", "version", "0", "copies", "2").<WireReply>map(WireReply.Text::new).toList());
    assertEquals(Optional.of("returns document 0 twice"), QueryForm.GROUPS.violation(states.getFirst(),
        new WireReply.Items(List.of(new WireReply.Number(1), group)), ledger, 1, 2));
    assertEquals(Optional.of("has a wrong reply: the total is 1, with 0 documents"), QueryForm.TAG
        .violation(states.getFirst(), new WireReply.Items(List.of(new WireReply.Number(1))), ledger, 1, 2));
  }
}
