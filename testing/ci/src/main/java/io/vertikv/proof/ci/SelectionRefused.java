package io.vertikv.proof.ci;

/** An argument or a file from which no plan can be made. The message is for the person who has started the run. */
final class SelectionRefused extends RuntimeException {
  private static final long serialVersionUID = 1;

  SelectionRefused(String message) { super(message); }
}
