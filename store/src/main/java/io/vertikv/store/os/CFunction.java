package io.vertikv.store.os;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandleProxies;

/** A native function that is called too seldom for boxed arguments to matter. Public for the proxy that implements it. */
public interface CFunction {
  Object call(Object... arguments);

  /** Null if the C library has no such function. */
  static CFunction find(String name, FunctionDescriptor type) {
    return Linker.nativeLinker().defaultLookup().find(name).map(address -> at(address, type)).orElse(null);
  }

  @SuppressWarnings("restricted")
  static CFunction at(MemorySegment address, FunctionDescriptor type) {
    return MethodHandleProxies.asInterfaceInstance(CFunction.class,
        Linker.nativeLinker().downcallHandle(address, type).asSpreader(Object[].class, type.argumentLayouts().size()));
  }
}
