package io.vertikv.resp.acl;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.resp.table.BoundCommand;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Which commands a selector allows: the rules as they were said, and the bits that they come to. Changed only while its user is being made. */
final class CommandRules {
  private static final BadRule OF_SUBCOMMAND = new BadRule("Allowing first-arg of a subcommand is not supported");

  /** @param rule as {@code +get} */
  private record Said(int position, String rule) {}

  private final CommandCatalog catalog;
  private final BitSet allowed = new BitSet();
  /** Of commands that are not allowed as such, by index; in lower case. */
  private final Map<Integer, Set<String>> firstArguments = new HashMap<>();
  /** Since the last of all or none, by name. Sorted, so that the rules on a command's subcommands and arguments lie together. */
  private final NavigableMap<String, Said> said = new TreeMap<>();
  private int rulesSaid;
  private boolean beganWithAll;

  CommandRules(CommandCatalog catalog) { this.catalog = catalog; }

  /** @param trusted it was accepted before, perhaps by a newer program: what is unknown here stands for nothing */
  void apply(String rule, boolean trusted) {
    boolean allow = rule.charAt(0) == '+';
    String name = RuleText.lower(rule.substring(1));
    if (name.equals("@all")) {
      beganWithAll = allow;
      said.clear();
      for (int i = 0; i < catalog.count(); i++) set(i, allow);
      return;
    }
    boolean known = name.startsWith("@")
        ? category(name.substring(1), allow)
        : command(name, allow) || allow && firstArgument(name);
    if (!known && !trusted && !catalog.isMissing(name)) throw BadRule.UNKNOWN;
    said.subMap(name + '|', name + (char) ('|' + 1)).clear();
    said.put(name, new Said(rulesSaid++, rule.charAt(0) + name));
  }

  private boolean category(String name, boolean allow) {
    BitSet commands = catalog.inCategory(name);
    if (commands == null) return false;
    boolean ofAll = !allow || name.equals("admin");
    commands.stream().mapToObj(catalog::at).filter(each -> ofAll || !each.is(CommandSpec.Trait.GRANTED_ONLY_AS_ADMIN))
        .forEach(each -> set(each, allow));
    return true;
  }

  private boolean command(String name, boolean allow) {
    BoundCommand command = catalog.named(name);
    if (command != null) set(command, allow);
    return command != null;
  }

  private boolean firstArgument(String name) {
    int bar = name.lastIndexOf('|');
    BoundCommand command = bar < 0 ? null : catalog.named(name.substring(0, bar));
    if (command == null) return false;
    if (command.name.contains("|")) throw OF_SUBCOMMAND;
    if (bar == name.length() - 1 || RuleText.hasBlank(name)) throw BadRule.SYNTAX;
    if (!command.subcommands.isEmpty()) return false;
    firstArguments.computeIfAbsent(command.index, none -> new HashSet<>()).add(name.substring(bar + 1));
    return true;
  }

  private void set(BoundCommand command, boolean allow) {
    set(command.index, allow);
    for (BoundCommand subcommand : command.subcommands) set(subcommand.index, allow);
  }

  private void set(int index, boolean allow) {
    allowed.set(index, allow);
    if (!firstArguments.isEmpty()) firstArguments.remove(index);
  }

  boolean allowsAll() { return beganWithAll && allowed.cardinality() == catalog.count(); }

  boolean allowsWritingKeys() { return allowed.intersects(catalog.writingKeys()); }

  boolean allowsReading() { return allowed.intersects(catalog.inCategory(Category.READ.text())); }

  /** True if a rule allows the command by its name, rather than by a category. */
  boolean names(BoundCommand command) {
    return said.get(command.name) instanceof Said(_, String rule) && rule.startsWith("+");
  }

  boolean allows(BoundCommand command) { return command != null && allowed.get(command.index); }

  boolean allows(BoundCommand command, Args args) {
    if (allowed.get(command.index) || command.is(Flag.NO_AUTH)) return true;
    Set<String> first = firstArguments.get(command.index);
    return first != null && args.count() > 1 && first.contains(RuleText.lower(RuleText.of(args, 1)));
  }

  List<String> words() {
    List<String> words = new ArrayList<>(List.of(beganWithAll ? "+@all" : "-@all"));
    List<Said> inOrder = new ArrayList<>(said.values());
    inOrder.sort(Comparator.comparingInt(Said::position));
    for (Said each : inOrder) words.add(each.rule);
    return words;
  }
}
