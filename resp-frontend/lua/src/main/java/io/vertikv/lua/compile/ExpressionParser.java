package io.vertikv.lua.compile;

import static io.vertikv.lua.Opcode.MULTIPLE;

import io.vertikv.lua.LuaString;
import io.vertikv.lua.LuaValues;
import io.vertikv.lua.Opcode;
import io.vertikv.lua.Operators;
import io.vertikv.lua.Variable;
import io.vertikv.lua.compile.Expression.Constant;
import io.vertikv.lua.compile.Expression.Pending;
import io.vertikv.lua.compile.Expression.Placed;
import io.vertikv.lua.compile.Expression.Results;
import io.vertikv.lua.compile.Expression.Stored;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Parses the expressions of one function, by precedence climbing. */
final class ExpressionParser {
  private static final int UNARY_PRECEDENCE = 8;

  private final Lexer lexer;
  private final FunctionBuilder code;
  /** The latest result of {@code and}, {@code or} or {@code not}, and its {@link #traced} operand. */
  private Expression lastLogical;
  private Expression lastTraced;

  ExpressionParser(Lexer lexer, FunctionBuilder code) {
    this.lexer = lexer;
    this.code = code;
  }

  Expression expression() { return above(0); }

  /** Pushes all expressions of a list but the last, and returns that. */
  Expression list() {
    Expression last = expression();
    while (lexer.skip(Token.COMMA)) {
      code.push(last);
      last = expression();
    }
    return last;
  }

  /** An expression that only decides a branch: the code goes on if it is true, and otherwise takes one of the returned jumps. */
  List<Integer> condition() {
    List<Integer> ifTrue = new ArrayList<>();
    List<Integer> ifFalse = new ArrayList<>();
    while (true) {
      Expression term = above(Token.AND.precedence());
      if (!(term instanceof Constant(Object value) && LuaValues.isTrue(value))) ifFalse.add(code.jumpUnless(term));
      if (lexer.skip(Token.AND)) continue;
      if (!lexer.skip(Token.OR)) break;
      ifTrue.add(code.jump());
      code.aimHere(ifFalse);
      ifFalse.clear();
    }
    code.aimHere(ifTrue);
    return ifFalse;
  }

  /** An expression whose operators bind more tightly than this. */
  private Expression above(int precedence) {
    lexer.enterLevel();
    Expression left = unary();
    while (lexer.token().precedence() > precedence) {
      Token operator = lexer.token();
      lexer.next();
      left = binary(left, operator);
    }
    lexer.leaveLevel();
    return left;
  }

  private Expression unary() {
    int opcode = switch (lexer.token()) {
      case NOT -> Opcode.NOT;
      case MINUS -> Opcode.NEGATE;
      case HASH -> Opcode.LENGTH;
      default -> -1;
    };
    if (opcode < 0) return simple();
    lexer.next();
    Expression operand = above(UNARY_PRECEDENCE);
    if (operand instanceof Constant(Object value)) {
      if (opcode == Opcode.NOT) return new Constant(!LuaValues.isTrue(value));
      if (opcode == Opcode.NEGATE && value instanceof Double number) return new Constant(-number);
    }
    Placed placed = code.inRegister(operand);
    Expression result = pending(opcode, placed, placed);
    if (opcode == Opcode.NOT && traced(operand) instanceof Constant(Object value))
      return trace(result, new Constant(!LuaValues.isTrue(value)));
    return result;
  }

  private Expression binary(Expression left, Token operator) {
    return switch (operator) {
      case AND, OR -> logical(left, operator);
      case CONCAT -> concatenation(left);
      case PLUS -> arithmetic(left, operator, Opcode.ADD);
      case MINUS -> arithmetic(left, operator, Opcode.SUBTRACT);
      case TIMES -> arithmetic(left, operator, Opcode.MULTIPLY);
      case SLASH -> arithmetic(left, operator, Opcode.DIVIDE);
      case PERCENT -> arithmetic(left, operator, Opcode.MODULO);
      case CARET -> arithmetic(left, operator, Opcode.POWER);
      default -> comparison(code.place(left), operator);
    };
  }

  private Expression rightOf(Token operator) {
    boolean bindsRight = operator == Token.CONCAT || operator == Token.CARET;
    return above(operator.precedence() - (bindsRight ? 1 : 0));
  }

  private Expression logical(Expression left, Token operator) {
    boolean isAnd = operator == Token.AND;
    boolean reachesRight = traced(left) instanceof Constant(Object value) && LuaValues.isTrue(value) == isAnd;
    if (reachesRight && left instanceof Constant) return code.single(rightOf(operator));
    int register = code.push(left).index();
    int skip = code.emit(isAnd ? Opcode.JUMP_UNLESS : Opcode.JUMP_IF, 0, register, 0);
    code.release(register);
    Expression right = rightOf(operator);
    code.push(right);
    code.aim(skip, code.pc());
    Expression traced = reachesRight ? traced(right) : new Constant(!isAnd);
    return trace(new Placed(register, traced.origin()), traced);
  }

  /**
   * The operand that gives the value if every test takes its jump; a constant if only its truth is known. The reference implementation names that one
   * in errors: {@code c} for {@code (a and b or c).x}.
   */
  private Expression traced(Expression operand) { return operand == lastLogical ? lastTraced : operand; }

  private Expression trace(Expression result, Expression traced) {
    lastLogical = result;
    lastTraced = traced;
    return result;
  }

  private Expression concatenation(Expression left) {
    Placed first = code.push(left);
    Expression right = rightOf(Token.CONCAT);
    if (!(right instanceof Pending rest && rest.opcode() == Opcode.CONCAT))
      return lastConcatenation(first, code.push(right));
    rest.inputs().addFirst(first.origin());
    return new Pending(Opcode.CONCAT, first.index(), rest.c(), rest.line(), null, rest.inputs());
  }

  /** The earlier operands of a chain are added to the same list, because a copy for each would be quadratic. */
  private Pending lastConcatenation(Placed first, Placed second) {
    List<Variable> inputs = new ArrayList<>(Arrays.asList(first.origin(), second.origin()));
    return new Pending(Opcode.CONCAT, first.index(), second.index(), lexer.lastLine(), null, inputs);
  }

  private Expression arithmetic(Expression left, Token operator, int opcode) {
    Expression held = left instanceof Constant ? left : code.place(left);
    Expression right = rightOf(operator);
    if (held instanceof Constant(Double a) && right instanceof Constant(Double b)) {
      double result = Operators.compute(opcode, a, b);
      if (!Double.isNaN(result) && !(opcode == Opcode.DIVIDE && b == 0)) return new Constant(result);
    }
    Placed second = code.place(right);
    return pending(opcode, code.place(held), second);
  }

  private Expression comparison(Placed left, Token operator) {
    Placed right = code.place(rightOf(operator));
    return switch (operator) {
      case EQUAL -> pending(Opcode.UNLESS_EQUAL, left, right);
      case DIFFERENT -> pending(Opcode.UNLESS_DIFFERENT, left, right);
      case LESS -> pending(Opcode.UNLESS_LESS, left, right);
      case LESS_OR_EQUAL -> pending(Opcode.UNLESS_LESS_OR_EQUAL, left, right);
      case GREATER -> pending(Opcode.UNLESS_LESS, right, left);
      default -> pending(Opcode.UNLESS_LESS_OR_EQUAL, right, left);
    };
  }

  private Pending pending(int opcode, Placed b, Placed c) {
    return new Pending(opcode, b.index(), c.index(), lexer.lastLine(), null, Arrays.asList(b.origin(), c.origin()));
  }

  private Expression simple() {
    return switch (lexer.token()) {
      case NUMBER, STRING -> literal(lexer.value());
      case NIL -> literal(null);
      case TRUE -> literal(true);
      case FALSE -> literal(false);
      case DOTS -> varargs();
      case OPEN_BRACE -> table();
      case FUNCTION -> {
        lexer.next();
        yield function(false, lexer.line());
      }
      default -> suffixed();
    };
  }

  private Expression literal(Object value) {
    lexer.next();
    return new Constant(value);
  }

  private Expression varargs() {
    if (!code.prototype.isVararg) throw lexer.syntaxError("cannot use '...' outside a vararg function");
    code.prototype.needsArgTable = false;
    lexer.next();
    int register = code.takeRegister();
    return new Results(code.emit(Opcode.VARARG, register, 0, 1), register, false);
  }

  /** From the parameters to the {@code end}. */
  Expression function(boolean isMethod, int line) {
    StatementParser inner = new StatementParser(lexer, new FunctionBuilder(lexer, code, line));
    int index = code.function(inner.functionBody(isMethod, line));
    return new Pending(Opcode.CLOSURE, index, 0, lexer.lastLine(), null, List.of());
  }

  Expression variable() {
    String name = lexer.name();
    Expression known = code.scopes.find(name);
    if (known != null) return known;
    return new Stored(Opcode.GET_GLOBAL, code.constant(lexer.lua.name(name)), 0, new Variable("global", name), null);
  }

  /** A name or an expression in parentheses, with all fields and calls after it. */
  Expression suffixed() {
    Expression operand = lexer.token() == Token.NAME ? variable() : parenthesized();
    while (true) {
      switch (lexer.token()) {
        case DOT -> operand = field(operand);
        case OPEN_BRACKET -> operand = element(code.inRegister(operand));
        case COLON -> operand = methodCall(operand);
        case OPEN, OPEN_BRACE, STRING -> operand = call(code.push(operand));
        default -> {
          return operand;
        }
      }
    }
  }

  private Expression parenthesized() {
    int line = lexer.line();
    if (!lexer.skip(Token.OPEN)) throw lexer.syntaxError("unexpected symbol");
    Expression inner = expression();
    lexer.expectClosing(Token.CLOSE, Token.OPEN, line);
    return code.single(inner);
  }

  /** At the dot or colon before its name. */
  Expression field(Expression object) {
    Placed table = code.inRegister(object);
    lexer.next();
    return stored(table, new Constant(lexer.lua.name(lexer.name())));
  }

  /** At the opening bracket. */
  private Expression element(Placed table) {
    lexer.next();
    Expression key = code.single(expression());
    lexer.expect(Token.CLOSE_BRACKET);
    return stored(table, key);
  }

  private Stored stored(Placed table, Expression key) {
    String name = key instanceof Constant(LuaString text) ? text.toCString() : "?";
    lexer.keep(name.length());
    return new Stored(Opcode.GET, table.index(), code.place(key).index(), new Variable("field", name), table.origin());
  }

  private Expression methodCall(Expression object) {
    lexer.next();
    String name = lexer.name();
    Placed self = code.inRegister(object);
    code.release(self.index());
    int register = code.takeRegister();
    code.takeRegister();
    code.emit(Opcode.METHOD, register, self.index(), code.constant(lexer.lua.name(name)));
    code.setOrigins(self.origin());
    return call(new Placed(register, new Variable("method", name)));
  }

  private Expression call(Placed function) {
    int line = lexer.line();
    int first = function.index() + 1;
    Expression last = switch (lexer.token()) {
      case OPEN -> arguments(line);
      case OPEN_BRACE -> table();
      case STRING -> literal(lexer.value());
      default -> throw lexer.syntaxError("function arguments expected");
    };
    int count = last == null ? code.freeRegister() - first : code.finishList(first, last);
    int pc = code.emit(Opcode.CALL, function.index(), count, 1);
    code.setLine(line);
    code.setOrigins(function.origin());
    code.setFreeRegister(first);
    return new Results(pc, function.index(), true);
  }

  /** As {@link #list}; null if there is none. */
  private Expression arguments(int line) {
    if (line != lexer.lastLine()) throw lexer.syntaxError("ambiguous syntax (function call x new statement)");
    lexer.next();
    Expression last = lexer.token() == Token.CLOSE ? null : list();
    lexer.expectClosing(Token.CLOSE, Token.OPEN, line);
    return last;
  }

  /** Items wait in registers and are stored in batches; fields are stored at once. */
  private Expression table() {
    int line = lexer.line();
    Placed table = new Placed(code.takeRegister(), null);
    int creation = code.emit(Opcode.NEW_TABLE, table.index(), 0, 0);
    int items = 0;
    int fields = 0;
    Expression item = null;
    lexer.next();
    while (lexer.token() != Token.CLOSE_BRACE) {
      if (item != null) code.push(item);
      if (item != null && items % Opcode.BATCH_ITEMS == 0) storeItems(table, Opcode.BATCH_ITEMS, items);
      boolean isField = lexer.token() == Token.OPEN_BRACKET
          || lexer.token() == Token.NAME && lexer.peek() == Token.ASSIGN;
      if (isField) {
        tableField(table);
        fields++;
        item = null;
      } else {
        item = expression();
        items++;
      }
      if (!lexer.skip(Token.COMMA) && !lexer.skip(Token.SEMICOLON)) break;
    }
    lexer.expectClosing(Token.CLOSE_BRACE, Token.OPEN_BRACE, line);
    int first = table.index() + 1;
    int waiting = item == null ? code.freeRegister() - first : code.finishList(first, item);
    if (waiting != 0) storeItems(table, waiting, items);
    code.setOperands(creation, Opcode.packSize(waiting == MULTIPLE ? items - 1 : items), Opcode.packSize(fields));
    return table;
  }

  private void tableField(Placed table) {
    int free = code.freeRegister();
    Expression target = lexer.token() == Token.NAME
        ? stored(table, new Constant(lexer.lua.name(lexer.name())))
        : element(table);
    lexer.expect(Token.ASSIGN);
    code.assign(target, expression());
    code.setFreeRegister(free);
  }

  private void storeItems(Placed table, int count, int itemsSoFar) {
    int batches = (itemsSoFar - 1) / Opcode.BATCH_ITEMS;
    if (batches > Opcode.OPERAND_MAX) throw code.scopes.tooMany(itemsSoFar - count, "items in a constructor");
    code.emit(Opcode.SET_ITEMS, table.index(), count, batches);
    code.setFreeRegister(table.index() + 1);
  }
}
