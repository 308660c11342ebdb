package io.vertikv.proof.check.online;

import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Clients that ask one command or one short pipeline at a time, at any nodes. Not thread-safe. */
public interface OnlineWorkload {
  /**
   * A command, and what follows from its end.
   *
   * @param answered hears every reply but the errors by which a node in trouble refuses, or says that it does not know
   * @param failed   hears of those, and of lost connections; true: it may yet happen
   * @param refused  hears the error of a refusal, before {@code failed}
   * @param behind   null, or a question that is sent with this one, before its reply has come
   */
  record Question(List<String> command, Consumer<WireReply> answered, Consumer<Boolean> failed,
      Consumer<String> refused, Question behind) {
    public Question(List<String> command, Consumer<WireReply> answered, Consumer<Boolean> failed,
        Consumer<String> refused) {
      this(command, answered, failed, refused, null);
    }

    public Question(List<String> command, Consumer<WireReply> answered, Consumer<Boolean> failed) {
      this(command, answered, failed, _ -> {});
    }

    public Question pipelinedWith(Question next) { return new Question(command, answered, failed, refused, next); }

    /** This question and those behind it. */
    public List<Question> pipeline() {
      return Stream.iterate(this, Objects::nonNull, Question::behind).toList();
    }
  }

  int clients();

  /** Only when its last one has ended. Null: nothing for now. */
  Question next(int client, int node, RandomGenerator random);

  /** While this is true, the client keeps its connection and rests only briefly. */
  default boolean isInTransaction(int client) {
    return false;
  }

  /** True if a transaction may leave state in its connection, so that none is used again. */
  default boolean needsNewConnections() {
    return false;
  }

  /** The client's connection was lost between two questions. */
  default void disconnected(int client) {}

  /** From now on it works towards its verdict, for which the nodes must be well. */
  void stop();

  boolean isOver();

  /** True if the workload may have work again after it was over, so that its clients must keep looking. */
  default boolean mayResume() {
    return false;
  }

  /** What was done, for people. */
  String summary();

  /** True if its clients must meet each other, and so should hardly rest between their questions. */
  default boolean isEager() {
    return false;
  }
}
