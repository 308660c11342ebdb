package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A rule that takes a command of a module away in Redis 8.8 does so here. The categories are those in the modules' sources. CF.COMPACT is left out:
 * it changes its filter, so it is @write here, though @read there.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ModuleCategoriesTest {
  private RunningNode node;

  @BeforeAll
  void start() { node = RunningNode.start(Map.of()); }

  @AfterAll
  void stop() { node.close(); }

  @ParameterizedTest
  @CsvSource(delimiter = '|',
      textBlock = """
          read bloom                  | bf.debug bf.exists bf.mexists bf.scandump
          read fast bloom             | bf.card bf.info
          write bloom                 | bf.add bf.insert bf.loadchunk bf.madd
          write fast bloom            | bf.reserve
          read cms                    | cms.query
          read fast cms               | cms.info
          write cms                   | cms.incrby cms.merge
          write fast cms              | cms.initbydim cms.initbyprob
          read cuckoo                 | cf.count cf.debug cf.exists cf.mexists cf.scandump
          read fast cuckoo            | cf.info
          write cuckoo                | cf.add cf.addnx cf.del cf.insert cf.insertnx cf.loadchunk
          write fast cuckoo           | cf.reserve
          read json                   | json.arrindex json.arrlen json.debug json.get json.mget json.objkeys json.objlen
          read json                   | json.resp json.strlen json.type
          write json                  | json.arrappend json.arrinsert json.arrpop json.arrtrim json.clear json.del
          write json                  | json.forget json.merge json.mset json.numincrby json.nummultby json.numpowby json.set
          write json                  | json.strappend json.toggle
          read search                 | ft.aggregate ft.cursor ft.hybrid ft.search ft.sugget ft.suglen
          read slow dangerous search  | ft.tagvals
          search                      | ft._aliasaddifnx ft._aliasdelifx ft._alterifnx ft._createifnx ft.aliasadd ft.aliasdel
          search                      | ft.aliasupdate ft.alter ft.create ft.info
          slow admin search           | ft._list
          write search                | ft.sugadd ft.sugdel
          write slow dangerous search | ft._dropindexifx ft.drop ft.dropindex
          read fast tdigest           | tdigest.byrank tdigest.byrevrank tdigest.cdf tdigest.info tdigest.max tdigest.min
          read fast tdigest           | tdigest.quantile tdigest.rank tdigest.revrank
          read tdigest                | tdigest.trimmed_mean
          write fast tdigest          | tdigest.create tdigest.reset
          write tdigest               | tdigest.add tdigest.merge
          read fast timeseries        | ts.get ts.info
          read timeseries             | ts.mget ts.mrange ts.mrevrange ts.queryindex ts.range ts.revrange
          write fast timeseries       | ts.create ts.deleterule
          write timeseries            | ts.add ts.alter ts.createrule ts.decrby ts.del ts.incrby ts.madd
          read fast topk              | topk.info
          read topk                   | topk.count topk.list topk.query
          write fast topk             | topk.reserve
          write topk                  | topk.add topk.incrby
          """)
  void aCommandHasAllCategoriesThatItHasInRedis(String categories, String commands) throws IOException {
    try (Dialogue client = new Dialogue(node.connect())) {
      for (String category : categories.split(" ", -1)) {
        List<String> members = List.of(client.ask("ACL CAT " + category).split(" ", -1));
        for (String command : commands.split(" ", -1)) assertTrue(members.contains(command), command + " @" + category);
      }
    }
  }

  @Test
  void aUserWithoutDangerousCommandsDropsNoIndex() throws IOException {
    try (Dialogue admin = new Dialogue(node.connect()); Dialogue user = new Dialogue(node.connect())) {
      admin.ask("FT.CREATE i SCHEMA t TAG");
      admin.ask("ACL SETUSER careful on >secret ~* +@all -@dangerous");
      assertEquals("OK", user.ask("AUTH careful secret"));
      for (String command : List.of("FT._DROPINDEXIFX i", "FT.DROPINDEX i", "FT.DROP i"))
        assertTrue(user.ask(command).startsWith("-NOPERM"), command);
      assertEquals("i", user.ask("FT._LIST"));
    }
  }
}
