package io.vertikv.proof.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.datatype.all.DataTypes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TestedTypesTest {
  private final List<DataType> modules = DataTypes.ALL.stream().filter(ModuleType.class::isInstance).toList();

  @Test
  void eachModuleTypeHasOneDescription() {
    assertEquals(modules.stream().map(DataType::name).sorted().toList(),
        TestedTypes.ALL.stream().map(TestedType::name).sorted().toList());
  }

  @Test
  void eachCommandOfATypeLeadsToItsDescription() {
    for (DataType type : modules) {
      type.commands().forEach(command -> assertEquals(Optional.of(type.name()),
          TestedTypes.ofCommand(command.name()).map(TestedType::name), command.name()));
    }
  }

  @Test
  void noTwoTypesShareAKey() {
    List<String> keys = TestedTypes.ALL.stream().flatMap(type -> type.keys().stream()).toList();
    assertEquals(keys.stream().distinct().toList(), keys);
  }
}
