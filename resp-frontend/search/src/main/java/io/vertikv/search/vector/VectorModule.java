package io.vertikv.search.vector;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.module.ModuleFinder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads Java's Vector API when the first distance is computed. With {@code --add-modules} at the start, the JVM could not
 * use the linked classes of its start-up cache, and every node would start more slowly. So the launcher only exports the
 * method with which the JVM itself loads a module later.
 */
final class VectorModule {
  private static final Logger LOG = LoggerFactory.getLogger(VectorModule.class);
  private static final String NAME = "jdk.incubator.vector";
  private static final String LOADER_PACKAGE = "jdk.internal.module";
  private static final int REGISTER_BITS_MIN = 128;

  private VectorModule() {}

  static Kernels kernels() {
    if (!hasOptimizingCompiler()) return scalar("this JVM runs without HotSpot's optimizing compiler");
    if (!load()) return scalar("start Java with --add-modules " + NAME + " to change that");
    if (SimdKernels.registerBits() < REGISTER_BITS_MIN) return scalar("this processor has none");
    LOG.info("Distances of vectors use instructions of {} bits", SimdKernels.registerBits());
    return new SimdKernels();
  }

  private static Kernels scalar(String reason) {
    LOG.info("Distances of vectors use no vector instructions: {}", reason);
    return new ScalarKernels();
  }

  /** Whether the module can be used now. */
  static boolean load() {
    if (ModuleLayer.boot().findModule(NAME).isPresent()) return true;
    if (!Object.class.getModule().isExported(LOADER_PACKAGE, VectorModule.class.getModule())) return false;
    if (ModuleFinder.ofSystem().find(NAME).isEmpty()) return false;
    try {
      Class.forName(LOADER_PACKAGE + ".Modules").getMethod("loadModule", String.class).invoke(null, NAME);
      return true;
    } catch (ReflectiveOperationException e) {
      LOG.warn("This JVM cannot load {} after its start", NAME, e);
      return false;
    }
  }

  /** Without that compiler, the Vector API is many times slower than plain loops. */
  private static boolean hasOptimizingCompiler() {
    if (ModuleLayer.boot().findModule("jdk.management").isEmpty()) return false;
    HotSpotDiagnosticMXBean hotSpot = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    try {
      return hotSpot != null && hotSpot.getVMOption("UseCompiler").getValue().equals("true")
          && hotSpot.getVMOption("TieredStopAtLevel").getValue().equals("4");
    } catch (IllegalArgumentException e) {
      LOG.debug("This JVM lacks an option of HotSpot", e);
      return false;
    }
  }
}
