package io.vertikv.transfer.copy;

import static io.vertikv.transfer.copy.CannedServer.NIL;
import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reading from nodes of earlier releases, and from a cluster that is not well. */
class PastReaderTest {
  private static final String SYNTAX = "-ERR syntax error";
  private static final PastReader.Changes START = PastReader.Changes.upTo(TimelinePosition.withoutId(5));

  private final CannedServer node = new CannedServer();
  private final ClusterLink link = node.link();

  @Test
  void optionsThatANodeDoesNotKnowAreLeftOffInTurn() throws IOException {
    node.on("CHANGES", SYNTAX, List.of(6, List.of(), "0"), SYNTAX, SYNTAX, List.of(7, List.of()));
    assertEquals(TimelinePosition.withoutId(6), PastReader.next(link, START).position());
    assertEquals(PastReader.Changes.upTo(TimelinePosition.withoutId(7)), PastReader.next(link, START));
    assertEquals(List.of("CHANGES 5 CURSOR 0 TIMELINE 0", "CHANGES 5 CURSOR 0", "CHANGES 5"),
        node.heard("").subList(2, 5));
  }

  @Test
  void aCursorWithinACommitIsNeverLeftOff() {
    node.on("CHANGES", SYNTAX);
    assertFails("syntax", () -> PastReader.changes(link, 5, "ab"));
    node.on("CHANGES", SYNTAX, "-TOOOLD gone");
    assertFails("TOOOLD", () -> PastReader.next(link, START));
    assertFalse(node.heard("").contains("CHANGES 5"));
  }

  @Test
  void aNodeWithoutTimelinesCannotHaveAPositionWithAnId() throws IOException {
    node.on("CHANGES", SYNTAX).on("RETENTION", "-ERR unknown subcommand").on("BEGIN", 9).on("ROLLBACK", "+OK");
    TimelinePosition withId = new TimelinePosition(5, "ab");
    assertFails("not on this cluster's timeline", () -> PastReader.next(link, PastReader.Changes.upTo(withId)));
    assertFalse(withId.isInHistory(link));
    assertEquals(TimelinePosition.withoutId(9), TimelinePosition.now(link));
    assertTrue(TimelinePosition.withoutId(9).isInHistory(link));
  }

  @Test
  void aRefusalIsNoAnswerAboutTheTimeline() {
    node.on("RETENTION", "-NOPERM no");
    assertFails("NOPERM", () -> TimelinePosition.now(link));
    assertFails("NOPERM", () -> TimelinePosition.withoutId(5).isInHistory(link));
  }

  @Test
  void aFeedThatDoesNotAdvanceFailsAfterSomeTime() {
    node.on("CHANGES", List.of(5, List.of(), "0", "0"));
    assertFails("does not advance", () -> PastReader.next(link, START));
    assertTrue(node.heard("CHANGES").size() > 1);
  }

  @Test
  void theLastCommitIsReadToItsEnd() throws IOException {
    List<Object> commits = List.of(List.of(6, List.of(List.of(0, "DEL", "a"))));
    node.on("CHANGES", List.of(6, commits, "ab", "0"), List.of(6, commits, "0", "0"));
    List<Long> pages = new ArrayList<>();
    PastReader.changes(link, START.position(), 6, page -> pages.add(page.ts()));
    assertEquals(List.of(6L, 6L), pages);
  }

  @Test
  void aLongCursorIsSentOnceLongArgumentsAreAllowedOrRefusedForGood() throws IOException {
    node.on(LoadLimits.ALLOW, "-TRYAGAIN later", "-NOPERM no").on("SNAPSHOT", List.of(NIL, List.of()));
    String cursor = "a".repeat(1_025);
    assertEquals(2, PastReader.scan(link, "SCAN", 5, cursor).size());
    assertEquals(List.of(LoadLimits.ALLOW, LoadLimits.ALLOW, "SNAPSHOT SCAN 5 " + cursor), node.heard(""));
  }
}
