package io.vertikv.transfer.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.redis.type.WriteCommand;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unusual patterns and options in a selection of keys. */
class SelectedCommandsTest {
  private static String outcome(List<String> patterns, List<String> types, String lines) {
    List<String> outcome = new ArrayList<>();
    CommandSelection selection = new CommandSelection(new KeySelection(List.of(), patterns, types),
        _ -> outcome.add("lost"));
    for (String line : lines.split("; ", -1))
      selection.of(WriteCommand.of(0, List.of(line.split(" ", -1)))).forEach(kept -> outcome.add(kept.name()));
    return String.join(" ", outcome);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a,w\\*  |      | SORT a BY w* STORE a                     | lost
      a,[w]*  |      | SORT a BY w* STORE a                     | lost
      *       |      | SORT a BY * STORE a                      | SORT
      a*      | list | SET w 1; SORT a BY aw* STORE a           | SORT
              | list | HSET h f 1; SORT l GET w*-> STORE d      | SORT
              | list | SET w 1; SORT l GET w*-> STORE d         | DEL lost
              | list | SET w 1; SORT l ALPHA GET # STORE d      | DEL SORT
              | list | DELEX a IFEQ v                           |
              | zset | SADD s 1; SADD s 2; ZUNIONSTORE d 1 s    | lost
              | hash | COPY a b REPLACE DB                      | COPY
              | hash | COPY a b REPLACE DB x                    | COPY
              | hash | COPY a b REPLACE OTHER                   | COPY
      """)
  void aCommandIsKeptOnlyIfItsResultIsExact(String patterns, String type, String lines, String left) {
    assertEquals(left == null ? "" : left, outcome(patterns == null ? List.of() : List.of(patterns.split(",", -1)),
        type == null ? List.of() : List.of(type), lines));
  }

  @Test
  void anotherDatabaseIsNotWantedWhole() {
    assertFalse(new KeySelection(List.of(1), List.of(), List.of()).takesWhole(0));
  }

  @ParameterizedTest
  @CsvSource({"1023, 1023 B", "1572864, 1.5 MiB", "1610612736, 1.5 GiB"})
  void aSizeIsShownInItsLargestUnit(long bytes, String shown) { assertEquals(shown, Report.size(bytes)); }
}
