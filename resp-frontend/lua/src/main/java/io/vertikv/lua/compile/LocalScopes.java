package io.vertikv.lua.compile;

import io.vertikv.lua.LuaError;
import io.vertikv.lua.Opcode;
import io.vertikv.lua.Variable;
import java.util.ArrayList;
import java.util.List;

/** The local variables, blocks and upvalues of the function that is being compiled. Local variable number n lives in register n. */
final class LocalScopes {
  private static final int LOCALS_MAX = 200;
  private static final int UPVALUES_MAX = 60;

  static final class Block {
    final Block outer;
    final int firstLocal;
    /** The jumps to the end of a loop; null for other blocks. */
    final List<Integer> breaks;
    /** A closure uses one of its variables, which must therefore leave the stack when the block ends. */
    boolean isCaptured;

    private Block(Block outer, int firstLocal, boolean isLoop) {
      this.outer = outer;
      this.firstLocal = firstLocal;
      breaks = isLoop ? new ArrayList<>() : null;
    }
  }

  private final Lexer lexer;
  private final LocalScopes enclosing;
  private final int firstLine;
  /** The first {@link #visible} are in scope; the others are declared, and wait for their values. */
  private final List<Variable> locals = new ArrayList<>();
  private final List<Integer> captures = new ArrayList<>();
  /** One for each capture. They are kept so that a use does not allocate in all functions between this one and the variable's. */
  private final List<Expression> upvalues = new ArrayList<>();
  private int visible;
  private Block block = new Block(null, 0, false);

  /** @param enclosing null for the main function */
  LocalScopes(Lexer lexer, LocalScopes enclosing, int firstLine) {
    this.lexer = lexer;
    this.enclosing = enclosing;
    this.firstLine = firstLine;
  }

  int visible() { return visible; }

  Block block() { return block; }

  int[] captures() { return captures.stream().mapToInt(Integer::intValue).toArray(); }

  void declare(String name) {
    if (locals.size() == LOCALS_MAX) throw tooMany(LOCALS_MAX, "local variables");
    locals.add(new Variable("local", name));
  }

  /** Brings the next declared variables into scope. */
  void activate(int count) { visible += count; }

  void enterBlock(boolean isLoop) { block = new Block(block, visible, isLoop); }

  Block leaveBlock() {
    Block left = block;
    block = left.outer;
    visible = left.firstLocal;
    locals.subList(visible, locals.size()).clear();
    return left;
  }

  /** A local variable or an upvalue; null: the name is a global. */
  Expression find(String name) {
    lexer.lua.spend(visible + upvalues.size());
    for (int i = visible - 1; i >= 0; i--)
      if (locals.get(i).name().equals(name)) return new Expression.Local(i, locals.get(i));
    for (int i = 0; i < upvalues.size(); i++) if (upvalues.get(i).origin().name().equals(name)) return upvalues.get(i);
    Expression outer = enclosing == null ? null : enclosing.find(name);
    return outer == null ? null : addUpvalue(name, outer);
  }

  /** The scopes of the enclosing functions do not change while this one is compiled, so a name stays the same upvalue. */
  private Expression addUpvalue(String name, Expression outer) {
    if (captures.size() == UPVALUES_MAX) throw tooMany(UPVALUES_MAX, "upvalues");
    Variable origin = outer instanceof Expression.Local ? new Variable("upvalue", name) : outer.origin();
    upvalues.add(new Expression.Stored(Opcode.GET_UPVALUE, captures.size(), 0, origin, null));
    captures.add(outer instanceof Expression.Local local
        ? enclosing.capture(local.index())
        : ~((Expression.Stored) outer).b());
    return upvalues.getLast();
  }

  private int capture(int register) {
    Block owner = block;
    while (owner.firstLocal > register) owner = owner.outer;
    owner.isCaptured = true;
    return register;
  }

  LuaError tooMany(int limit, String what) {
    String function = enclosing == null ? "main function" : "function at line " + firstLine;
    return lexer.error(function + " has more than " + limit + " " + what);
  }
}
