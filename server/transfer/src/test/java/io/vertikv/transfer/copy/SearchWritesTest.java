package io.vertikv.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchWritesTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true  | _FT._CREATEIFNX i SCHEMA t TEXT        | 0 FT._CREATEIFNX i SCHEMA t TEXT
      false | FT._CREATEIFNX i SCHEMA t TEXT         | 5 FT._CREATEIFNX i SCHEMA t TEXT
      true  | ft.create i SCHEMA t TAG               | 5 FT._CREATEIFNX i SCHEMA t TAG
      true  | FT.DROPINDEX i                         | 5 FT._DROPINDEXIFX i
      true  | _FT._ALTERIFNX i SCHEMA ADD n TAG      | 0 FT._ALTERIFNX i SCHEMA ADD n TAG
      true  | _FT._DROPINDEXIFX i _FORCEKEEPDOCS     | 0 FT._DROPINDEXIFX i
      true  | FT._DROPIFX i KEEPDOCS                 | 0 FT._DROPINDEXIFX i
      true  | FT._DROPIFX i                          | 0 FT._DROPINDEXIFX i, 0 FT._DROPINDEXIFX i DD
      true  | FT._DROPINDEXIFX i dd                  | 0 FT._DROPINDEXIFX i, 0 FT._DROPINDEXIFX i DD
      true  | _FT._ALIASADDIFNX a i                  | 0 FT._ALIASADDIFNX a i
      true  | _FT._ALIASDELIFX a                     | 0 FT._ALIASDELIFX a
      true  | _FT.ALIASUPDATE a i                    | 0 FT._ALIASDELIFX a, 0 FT._ALIASADDIFNX a i
      true  | _FT.SYNUPDATE i g car auto             | 5 _FT.SYNUPDATE i g car auto
      true  | FT.SUGADD k a 1                        | 5 FT.SUGADD k a 1
      true  | FT.ALIASUPDATE                         | 5 FT.ALIASUPDATE
      """)
  void whatAMasterSendsInAnotherDatabaseBecomesCommandsOfACopy(boolean ofRedis, String sent, String expected)
      throws IOException {
    ByteWriter bytes = new ByteWriter();
    RespLink.encode(WriteCommand.of(0, List.of(sent.split(" "))).words(), bytes);
    CommandStream stream = new CommandStream(new ByteSource(new ByteArrayInputStream(bytes.finish())), 5,
        () -> ofRedis);
    assertEquals(expected, stream.next().stream()
        .map(each -> each.db() + " "
            + String.join(" ", IntStream.range(0, each.words().size()).mapToObj(each::text).toList()))
        .collect(Collectors.joining(", ")));
  }
}
