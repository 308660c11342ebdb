package io.vertikv.proof.sim;

import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/** What {@code trial sim} prints, errors included, and how it ends. */
record SimOutput(int exitCode, String text) {
  static SimOutput of(String arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int exitCode = new CommandLine(new SimCommand()).setOut(out).setErr(out).execute(arguments.split(" ", -1));
    return new SimOutput(exitCode, text.toString());
  }
}
