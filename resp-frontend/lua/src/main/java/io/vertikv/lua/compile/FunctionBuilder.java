package io.vertikv.lua.compile;

import static io.vertikv.lua.Opcode.MULTIPLE;

import io.vertikv.lua.LuaString;
import io.vertikv.lua.LuaValues;
import io.vertikv.lua.Opcode;
import io.vertikv.lua.Prototype;
import io.vertikv.lua.Variable;
import io.vertikv.lua.compile.Expression.Constant;
import io.vertikv.lua.compile.Expression.Local;
import io.vertikv.lua.compile.Expression.Pending;
import io.vertikv.lua.compile.Expression.Placed;
import io.vertikv.lua.compile.Expression.Results;
import io.vertikv.lua.compile.Expression.Stored;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The instructions, constants and registers of the function that is being compiled. Temporary values form a stack above the local variables. */
final class FunctionBuilder {
  private static final int REGISTERS_MAX = 249;
  private static final int FUNCTION_BYTES = 256;
  private static final int INSTRUCTION_BYTES = 24;
  private static final int ORIGIN_BYTES = 32;
  private static final int CONSTANT_BYTES = 96;

  final LocalScopes scopes;
  final Prototype prototype = new Prototype();
  private final Lexer lexer;
  private final List<Object> constants = new ArrayList<>();
  private final Map<Object, Integer> constantIndexes = new HashMap<>();
  private final List<Prototype> functions = new ArrayList<>();
  private long[] code = new long[8];
  private int[] lines = new int[8];
  private Variable[][] origins = new Variable[8][];
  private int pc;
  private int freeRegister;

  /** @param enclosing null for the main function */
  FunctionBuilder(Lexer lexer, FunctionBuilder enclosing, int firstLine) {
    this.lexer = lexer;
    scopes = new LocalScopes(lexer, enclosing == null ? null : enclosing.scopes, firstLine);
    if (enclosing != null) enclosing.prototype.bytes += lexer.takeKeptBytes();
    lexer.keep(FUNCTION_BYTES);
  }

  Prototype finish() {
    emit(Opcode.RETURN, 0, 0, 0);
    prototype.source = lexer.chunkName;
    prototype.code = Arrays.copyOf(code, pc);
    prototype.lines = Arrays.copyOf(lines, pc);
    prototype.origins = Arrays.copyOf(origins, pc);
    prototype.constants = constants.toArray();
    prototype.numbers = constants.stream().mapToDouble(LuaValues::numberOrNaN).toArray();
    prototype.functions = functions.toArray(Prototype[]::new);
    prototype.captures = scopes.captures();
    prototype.bytes += lexer.takeKeptBytes();
    return prototype;
  }

  /** The index of the next instruction. */
  int pc() { return pc; }

  /** Returns the instruction's index. Its line is that of the last token read. */
  int emit(int opcode, int a, int b, int c) {
    lexer.keep(INSTRUCTION_BYTES);
    if (pc == code.length) {
      code = Arrays.copyOf(code, pc + pc / 2);
      lines = Arrays.copyOf(lines, code.length);
      origins = Arrays.copyOf(origins, code.length);
    }
    code[pc] = Opcode.encode(opcode, a, b, c);
    lines[pc] = lexer.lastLine();
    return pc++;
  }

  /** Gives the last instruction another line. */
  void setLine(int line) { lines[pc - 1] = line; }

  /** Names the operands of the last instruction; an element may be null. */
  void setOrigins(Variable... operands) {
    boolean hasName = false;
    for (Variable operand : operands) hasName |= operand != null;
    if (!hasName) return;
    lexer.keep((long) ORIGIN_BYTES * operands.length);
    origins[pc - 1] = operands;
  }

  void setOperands(int at, int b, int c) {
    code[at] = Opcode.encode(Opcode.opcode(code[at]), Opcode.a(code[at]), b, c);
  }

  void makeTailCall(Results call) {
    code[call.pc()] = Opcode.encode(Opcode.TAIL_CALL, call.register(), Opcode.b(code[call.pc()]), MULTIPLE);
  }

  void aim(int jump, int target) {
    int distance = target - jump - 1;
    if (Math.abs(distance) > Opcode.JUMP_MAX) throw lexer.syntaxError("control structure too long");
    code[jump] = Opcode.encode(Opcode.opcode(code[jump]), distance, Opcode.b(code[jump]), Opcode.c(code[jump]));
  }

  void aimHere(List<Integer> jumps) { for (int jump : jumps) aim(jump, pc); }

  int jump() { return emit(Opcode.JUMP, 0, 0, 0); }

  /** Emits a jump that is taken if the value is false or nil, and returns it. */
  int jumpUnless(Expression condition) {
    if (condition instanceof Pending test && (isComparison(test.opcode()) || test.opcode() == Opcode.NOT)) {
      release(test);
      emit(test.opcode() == Opcode.NOT ? Opcode.JUMP_IF : test.opcode(), 0, test.b(), test.c());
      setLine(test.line());
      return pc - 1;
    }
    int register = inRegister(condition).index();
    release(register);
    return emit(Opcode.JUMP_UNLESS, 0, register, 0);
  }

  private static boolean isComparison(int opcode) {
    return opcode >= Opcode.UNLESS_EQUAL && opcode <= Opcode.UNLESS_LESS_OR_EQUAL;
  }

  /** The operand that names a constant. */
  int constant(Object value) {
    // 0 and -0 share an entry, as in the reference implementation.
    Object key = value instanceof Double number ? (Object) (number + 0.0) : value;
    Integer known = constantIndexes.get(key);
    if (known != null) return ~known;
    lexer.keep(CONSTANT_BYTES + (value instanceof LuaString text ? text.length() : 0));
    constantIndexes.put(key, constants.size());
    return ~add(constants, value);
  }

  int function(Prototype inner) { return add(functions, inner); }

  private <T> int add(List<T> list, T element) {
    if (list.size() == Opcode.OPERAND_MAX) throw lexer.error("constant table overflow");
    list.add(element);
    return list.size() - 1;
  }

  int freeRegister() { return freeRegister; }

  /** Takes or gives back registers, so that this one is the first free one. */
  void setFreeRegister(int register) {
    if (register > REGISTERS_MAX) throw lexer.syntaxError("function or expression too complex");
    freeRegister = register;
    prototype.registers = Math.max(prototype.registers, register);
  }

  int takeRegister() {
    setFreeRegister(freeRegister + 1);
    return freeRegister - 1;
  }

  /** Gives back a temporary register; other operands stay. */
  void release(int operand) {
    if (operand >= scopes.visible()) freeRegister--;
  }

  private void release(Pending pending) {
    switch (pending.opcode()) {
      case Opcode.GET_UPVALUE, Opcode.CLOSURE -> {}
      case Opcode.CONCAT -> freeRegister = pending.b();
      case Opcode.GET_GLOBAL, Opcode.NEGATE, Opcode.NOT, Opcode.LENGTH -> release(pending.b());
      default -> {
        release(pending.b());
        release(pending.c());
      }
    }
  }

  /** Exactly one value, which cannot be assigned: what parentheses make of an expression. */
  Expression single(Expression operand) {
    return switch (operand) {
      case Local local -> new Placed(local.index(), local.origin());
      case Results results -> new Placed(results.register(), null);
      case Stored stored -> new Pending(stored.opcode(), stored.b(), stored.c(), lexer.lastLine(), stored.origin(),
          Arrays.asList(stored.table()));
      case Constant _, Placed _, Pending _ -> operand;
    };
  }

  /** In any register, or among the constants. */
  Placed place(Expression operand) {
    return switch (single(operand)) {
      case Constant constant -> new Placed(constant(constant.value()), null);
      case Placed placed -> placed;
      case Expression other -> push(other);
    };
  }

  Placed inRegister(Expression operand) {
    Placed placed = place(operand);
    return placed.index() >= 0 ? placed : push(placed);
  }

  /** In the next temporary register. */
  Placed push(Expression operand) {
    Expression value = released(operand);
    int register = takeRegister();
    move(value, register);
    return new Placed(register, operand.origin());
  }

  /** Gives back the operand's temporary registers. The result is {@link Pending} or {@link Placed}. */
  private Expression released(Expression operand) {
    Expression value = single(operand);
    if (value instanceof Pending pending) {
      release(pending);
      return pending;
    }
    Placed placed = place(value);
    release(placed.index());
    return placed;
  }

  private void move(Expression value, int register) {
    if (value instanceof Placed placed) {
      if (placed.index() != register) emit(Opcode.MOVE, register, placed.index(), 0);
      return;
    }
    Pending pending = (Pending) value;
    boolean compares = isComparison(pending.opcode());
    emit(pending.opcode(), compares ? 2 : register, pending.b(), pending.c());
    setLine(pending.line());
    setOrigins(pending.inputs().toArray(Variable[]::new));
    if (!compares) return;
    emit(Opcode.MOVE, register, constant(true), 0);
    emit(Opcode.JUMP, 1, 0, 0);
    emit(Opcode.MOVE, register, constant(false), 0);
  }

  /** @param target a {@link Local} or {@link Stored}, whose temporary registers stay taken */
  void assign(Expression target, Expression value) {
    if (target instanceof Local local) {
      move(released(value), local.index());
      return;
    }
    Stored stored = (Stored) target;
    int source = place(value).index();
    release(source);
    switch (stored.opcode()) {
      case Opcode.GET_UPVALUE -> emit(Opcode.SET_UPVALUE, 0, stored.b(), source);
      case Opcode.GET_GLOBAL -> emit(Opcode.SET_GLOBAL, 0, stored.b(), source);
      default -> emit(Opcode.SET, stored.b(), stored.c(), source);
    }
    setOrigins(stored.table());
  }

  /** @param count how many values the call or {@code ...} is to yield, or {@link Opcode#MULTIPLE} */
  void setCount(Results results, int count) {
    setOperands(results.pc(), Opcode.b(code[results.pc()]), count);
  }

  /** Pushes the last expression of a list that begins in this register, and returns the number of its values, or {@link Opcode#MULTIPLE}. */
  int finishList(int first, Expression last) {
    if (last instanceof Results results) {
      setCount(results, MULTIPLE);
      return MULTIPLE;
    }
    push(last);
    return freeRegister - first;
  }

  /** The same, but the list is cut or filled with nil to this length. */
  void finishList(int first, Expression last, int length) {
    if (last instanceof Results results) {
      setCount(results, Math.max(0, first + length - results.register()));
    } else {
      push(last);
      while (freeRegister < first + length) push(new Constant(null));
    }
    setFreeRegister(first + length);
  }
}
