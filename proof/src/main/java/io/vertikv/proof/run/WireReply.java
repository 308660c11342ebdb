package io.vertikv.proof.run;

import java.util.List;

/** A reply of the server. Strings hold bytes, one a character. */
public sealed interface WireReply {
  record Text(String value) implements WireReply {}

  record Number(long value) implements WireReply {}

  record Items(List<WireReply> values) implements WireReply {}

  record Failure(String message) implements WireReply {}

  record Nil() implements WireReply {}
}
