package io.vertikv.resp.session.output;

/** Which replies a client wants to see: CLIENT REPLY. */
public final class ReplyMode {
  private boolean off;
  private boolean skipNext;
  private boolean silent;

  /** A command begins. */
  public void nextCommand() {
    silent = off || skipNext;
    skipNext = false;
  }

  /** True when the present command is not answered. */
  boolean silent() { return silent; }

  /** Neither this command nor later ones are answered. */
  public void turnOff() {
    off = true;
    silent = true;
  }

  /** Neither this command nor the next is answered. */
  public void skipNext() {
    skipNext = !off;
    silent = true;
  }

  public void turnOn() {
    off = false;
    skipNext = false;
    silent = false;
  }
}
