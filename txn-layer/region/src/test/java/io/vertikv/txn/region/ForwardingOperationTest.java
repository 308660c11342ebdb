package io.vertikv.txn.region;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.role.ReadHints;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A wrapper hides nothing of the operation that it wraps. */
class ForwardingOperationTest {
  private static final class WithAllRoles extends TestOperation implements ReadHints {
    private final OperationTrait own;

    WithAllRoles(OperationTrait own) {
      super(Mode.READ, null, _ -> null);
      this.own = own;
    }

    @Override
    public boolean is(OperationTrait trait) { return trait == own; }
  }

  private static final class WithOwnContext extends ForwardingOperation implements RequestContext {
    WithOwnContext(RegionOperation operation) { super(operation); }
  }

  private static RegionOperation wrapped(RegionOperation operation) {
    return new ForwardingOperation(operation) {};
  }

  private static boolean isInherited(Method method) {
    try {
      return ForwardingOperation.class.getMethod(method.getName(), method.getParameterTypes())
          .getDeclaringClass() != ForwardingOperation.class;
    } catch (NoSuchMethodException impossible) {
      throw new AssertionError(impossible);
    }
  }

  @Test
  void everyMethodOfAnOperationIsForwarded() {
    assertEquals(List.of(),
        Stream.of(RegionOperation.class.getMethods()).filter(ForwardingOperationTest::isInherited).toList());
  }

  @ParameterizedTest
  @EnumSource
  void aWrapperHasExactlyTheTraitsOfItsOperation(OperationTrait trait) {
    RegionOperation outer = wrapped(wrapped(new WithAllRoles(trait)));
    assertEquals(List.of(trait), Stream.of(OperationTrait.values()).filter(outer::is).toList());
  }

  @Test
  void rolesAreFoundThroughSeveralWrappers() {
    RegionOperation inner = new WithAllRoles(OperationTrait.OF_CLIENT);
    RegionOperation outer = wrapped(wrapped(inner));
    assertSame(inner, outer.hints());
    assertSame(inner, outer.context());
    assertSame(inner, outer.codec());
  }

  @Test
  void aWrapperReplacesOnlyTheRoleThatItImplements() {
    RegionOperation inner = new WithAllRoles(OperationTrait.OF_CLIENT);
    RegionOperation middle = new WithOwnContext(inner);
    RegionOperation outer = wrapped(middle);
    assertSame(middle, outer.context());
    assertSame(inner, outer.hints());
    assertSame(inner, outer.codec());
  }

  @Test
  void anOperationOfOnlyTheCoreHasNoTraitAndNoRole() {
    RegionOperation outer = wrapped(new CanaryWrite(_ -> {}));
    assertEquals(List.of(), Stream.of(OperationTrait.values()).filter(outer::is).toList());
    assertSame(ReadHints.NONE, outer.hints());
    assertSame(RequestContext.NONE, outer.context());
    assertThrows(IllegalStateException.class, outer::codec);
  }

  private static final class WithOwnHints extends ForwardingOperation implements ReadHints {
    WithOwnHints(RegionOperation operation) { super(operation); }
  }

  @Test
  void aWrapperWithHintsReplacesThoseOfItsOperation() {
    RegionOperation middle = new WithOwnHints(new WithAllRoles(OperationTrait.OF_CLIENT));
    assertSame(middle, wrapped(middle).hints());
  }
}
