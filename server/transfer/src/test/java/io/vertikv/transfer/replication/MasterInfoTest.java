package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.transfer.copy.CannedServer;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MasterInfoTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      master_replid:ours                                                       | false | true
      raft_store:1 slave0:x vertikv_marker:5 vertikv_sent_markers:x=5,ours=4   | false | true
      raft_store:1 slave0:x vertikv_marker:5 vertikv_sent_markers:oursnot=5    | true  | false
      raft_store:1                                                             | true  | false
      raft_store:1 slave0:x                                                    | true  | true
      raft_store:1 slave0:x                                                    | false | false
      """)
  void theOffsetOfAVertikvCountsOnlyWhileItHasTheStream(String fields, boolean connected, boolean counts) {
    assertEquals(counts, new MasterInfo(fields.replace(" ", "\r\n")).speaksOf("ours", connected));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      master_replid:ours master_repl_offset:5                     | true  | true
      master_replid:new master_replid2:ours master_repl_offset:5 | true  | true
      master_replid:new master_repl_offset:5                      | false | true
      master_replid:ours                                          | false | true
      raft_store:1 master_repl_offset:5                           | true  | false
      -NOPERM                                                     | false | false
      """)
  void anOffsetCountsOnlyIfTheMasterHasOurStream(String fields, boolean counts, boolean isRedis) throws IOException {
    try (CannedServer master = new CannedServer().on("INFO", fields.replace(" ", "\r\n"))) {
      assertEquals(counts, MasterInfo.ask(master.listen(), "ours").isPresent());
      assertEquals(isRedis, MasterInfo.isRedis(master.link()));
    }
  }
}
