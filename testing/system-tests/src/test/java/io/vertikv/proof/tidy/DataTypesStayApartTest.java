package io.vertikv.proof.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.datatype.core.StringType;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new data type is one package (docs/internals/extending.md, "A data type"). */
class DataTypesStayApartTest {
  private static final Set<String> LISTS = Set.of("DataTypes.java", "Category.java");

  @Test
  void onlyTwoFilesOutsideOfItsPackageNameAType() throws IOException {
    Sources main = Sources.ofTheProject().main();
    for (DataType type : DataTypes.ALL) {
      String home = type.getClass().getPackageName();
      if (home.equals(StringType.class.getPackageName())) continue;
      Stream<String> names = Stream.of(home + ".", '"' + type.name() + '"',
          "ValueType.of(" + type.tag().code() + ")");
      Sources others = main.except("/proof/", home.replace('.', '/') + "/");
      // The queries by label belong to time series, but need the indexes of the module search.
      if (home.endsWith(".series")) others = others.except("/search/label/", "/search/series/");
      // An index reads the fields of JSON documents.
      if (home.endsWith(".json")) others = others.except("/search/document/", "/search/command/");
      List<String> uses = others
          .code(names.map(Pattern::quote).collect(Collectors.joining("|")));
      assertTrue(uses.stream().anyMatch(use -> use.contains("/DataTypes.java:")), "the sources were read");
      assertEquals(List.of(),
          uses.stream().filter(use -> LISTS.stream().noneMatch(file -> use.contains("/" + file + ":"))).toList());
    }
  }
}
