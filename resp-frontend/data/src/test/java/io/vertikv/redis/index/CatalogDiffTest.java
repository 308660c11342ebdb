package io.vertikv.redis.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.WriteCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatalogDiffTest {
  private static final List<String> CHANGES = List.of("FT._CREATEIFNX % SCHEMA a TEXT",
      "FT._CREATEIFNX % SCHEMA a TEXT SORTABLE", "FT._CREATEIFNX % SCHEMA a TEXT WEIGHT 1 b TAG",
      "FT._CREATEIFNX % PREFIX 1 p SCHEMA a TEXT", "FT._ALTERIFNX % SCHEMA ADD b TAG",
      "FT._ALTERIFNX % SCHEMA ADD c GEO", "FT._DROPINDEXIFX %", "FT._ALIASADDIFNX % %", "FT._ALIASADDIFNX % %",
      "FT._ALIASDELIFX %");

  private static IndexCatalog after(IndexCatalog catalog, String... lines) {
    IndexCatalog changed = catalog;
    for (String line : lines) changed = CatalogCommands.apply(WriteCommand.of(0, List.of(line.split(" "))), changed);
    return changed;
  }

  private static String[] lines(List<WriteCommand> commands) {
    return commands.stream()
        .map(each -> IntStream.range(0, each.words().size()).mapToObj(each::text).collect(Collectors.joining(" ")))
        .toArray(String[]::new);
  }

  @Test
  void anIndexThatGainsFieldsIsAlteredAndKeepsItsAliases() {
    IndexCatalog before = after(IndexCatalog.EMPTY, "FT._CREATEIFNX i SCHEMA a TEXT", "FT._ALIASADDIFNX x i");
    IndexCatalog longer = after(before, "FT._ALTERIFNX i SCHEMA ADD b TAG", "FT._ALTERIFNX i SCHEMA ADD c GEO");
    assertEquals(List.of("FT._ALTERIFNX i SCHEMA ADD b TAG c GEO"),
        List.of(lines(CatalogDiff.between(0, before, longer))));
  }

  @Test
  void theCommandsLeadFromAnyCatalogToAnyOther() {
    Random random = new Random(1);
    List<IndexCatalog> catalogs = new ArrayList<>(List.of(IndexCatalog.EMPTY));
    while (catalogs.size() < 2_000) {
      String line = Pattern.compile("%").matcher(CHANGES.get(random.nextInt(CHANGES.size())))
          .replaceAll(_ -> "n" + random.nextInt(4));
      try {
        catalogs.add(after(catalogs.getLast(), line));
      } catch (CommandError refused) {
        continue;
      }
      IndexCatalog before = catalogs.get(Math.max(0, catalogs.size() - 2 - random.nextInt(30)));
      assertEquals(catalogs.getLast(), after(before, lines(CatalogDiff.between(0, before, catalogs.getLast()))));
    }
  }
}
