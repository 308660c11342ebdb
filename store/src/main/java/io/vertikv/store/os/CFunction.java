package io.vertikv.store.os;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandleProxies;

/** A function of the C library that is called too seldom for boxed arguments to matter. Public for the proxy that implements it. */
public interface CFunction {
  Object call(Object... arguments);

  /** Null if this system has no such function. */
  @SuppressWarnings("restricted")
  static CFunction find(String name, FunctionDescriptor type) {
    Linker linker = Linker.nativeLinker();
    return linker.defaultLookup().find(name).map(address -> MethodHandleProxies.asInterfaceInstance(CFunction.class,
        linker.downcallHandle(address, type).asSpreader(Object[].class, type.argumentLayouts().size()))).orElse(null);
  }
}
