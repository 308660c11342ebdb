package io.vertikv.proof.power.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * A folder whose unsynced writes a power cut can drop. Its files lie in this process's heap. {@link FileSectors} and {@link VolatileTree}
 * say what a cut may leave. Used by one thread at a time.
 *
 * <p>A cut has three steps. The {@link PowerSupply} fails, and the disk answers no request from then on. The caller sends SIGKILL to the
 * programs that use the disk, so that they never see an error. Then it calls {@link #cut}, without which they may be unable to end.
 */
public final class VolatileDisk implements AutoCloseable {
  private final Path folder;
  private final VolatileTree tree = new VolatileTree();
  /** An interrupted trial must leave no mount behind. */
  private final Thread atExit = Thread.ofPlatform().unstarted(this::unmountAtExit);
  private volatile PowerSupply supply = new PowerSupply();
  private volatile Throwable defect;
  private Optional<DiskImage> afterCut = Optional.empty();
  /** Null while the folder is not mounted. */
  private FuseDevice device;
  private CompletableFuture<Void> served;
  /** The process is ending, so another mount would never be undone. */
  private boolean exiting;

  private VolatileDisk(Path folder) { this.folder = folder; }

  /** Creates the folder, and mounts an empty disk on it. Needs Linux with FUSE, and the right to mount. */
  public static VolatileDisk mount(Path folder) throws IOException {
    VolatileDisk disk = new VolatileDisk(Files.createDirectories(folder).toAbsolutePath());
    Runtime.getRuntime().addShutdownHook(disk.atExit);
    try {
      disk.attach();
    } catch (IOException refused) {
      disk.close();
      throw refused;
    }
    return disk;
  }

  /** Whether this process can mount a disk within this folder. */
  public static boolean isPossible(Path folder) throws IOException {
    Path probe = Files.createTempDirectory(folder, "mount-probe");
    try (VolatileDisk _ = mount(probe)) {
      return true;
    } catch (IOException refused) {
      return false;
    } finally {
      Files.delete(probe);
    }
  }

  /** The disk depends on this supply until its next cut. */
  public void connect(PowerSupply next) { supply = next; }

  /** Drops a random part of what is unsynced, and mounts the rest anew, so that the kernel has cached nothing. */
  public void cut(RandomGenerator random, CutLosses losses) throws IOException {
    detach();
    tree.cut(random, losses);
    afterCut = Optional.of(new DiskImage(tree.root()));
    supply = new PowerSupply();
    attach();
  }

  /** The files as the last cut has left them. */
  public Optional<DiskImage> afterLastCut() { return afterCut; }

  /** The files as programs saw them last. Only after {@link #close}. */
  public DiskImage atClose() {
    return new DiskImage(tree.root());
  }

  /** Fails the requests that wait, so that killed programs can end. */
  @Override
  public void close() throws IOException {
    try {
      detach();
    } finally {
      removeHook();
    }
  }

  private synchronized void removeHook() {
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException shuttingDown) {
      exiting = true;
    }
  }

  private synchronized void attach() throws IOException {
    if (exiting) throw new IOException(folder + " is not mounted, because the process is ending");
    FuseDevice mounted = FuseDevice.mount(folder);
    device = mounted;
    served = CompletableFuture
        .runAsync(() -> serve(mounted), Thread.ofPlatform().daemon().name("disk " + folder.getFileName())::start)
        .exceptionally(thrown -> {
          defect = thrown;
          return null;
        });
  }

  private void serve(FuseDevice mounted) {
    FuseRequests requests = new FuseRequests(tree, this::maySync);
    ByteBuffer request = ByteBuffer.allocateDirect(FuseRequests.BUFFER_BYTES).order(ByteOrder.nativeOrder());
    ByteBuffer reply = ByteBuffer.allocateDirect(FuseRequests.BUFFER_BYTES).order(ByteOrder.nativeOrder());
    try {
      while (mounted.receive(request) && !supply.hasFailed()) if (requests.answer(request, reply)) mounted.send(reply);
    } catch (IOException failed) {
      defect = failed;
    }
  }

  private boolean maySync(DiskWork work) {
    supply.beforeSync(work);
    return !supply.hasFailed();
  }

  private synchronized void detach() throws IOException {
    if (device == null) return;
    device.unmount();
    // The unmount ends the server's thread at once, so an interrupted caller can wait for it too.
    served.join();
    device.close();
    device = null;
    if (defect != null) throw new IOException("the disk at " + folder + " had stopped answering", defect);
  }

  private synchronized void unmountAtExit() {
    exiting = true;
    try {
      detach();
    } catch (IOException failed) {
      System.err.println(failed.getMessage());
    }
  }
}
