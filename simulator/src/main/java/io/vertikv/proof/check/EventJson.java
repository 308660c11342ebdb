package io.vertikv.proof.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Actions and answers as JSON. An action is an array that starts with its command: {@code ["SET","k","v"]}; that of a
 * transaction holds the steps: {@code ["EXEC",["RPUSH","k","1"],["LRANGE","k"]]}. Answers: {@code true} done,
 * {@code null} nil, a number, a text, an array of elements, {@code {"each":[…]}} those of the steps of a transaction,
 * {@code {"balances":{…}}}.
 */
final class EventJson {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private EventJson() {}

  static ArrayNode of(ClientAction action) {
    return switch (action) {
      case ClientAction.Get a -> words("GET", a.key());
      case ClientAction.Set a -> words("SET", a.key(), a.value());
      case ClientAction.SetIfAbsent a -> words("SETNX", a.key(), a.value());
      case ClientAction.GetSet a -> words("GETSET", a.key(), a.value());
      case ClientAction.Delete a -> words("DEL", a.key());
      case ClientAction.Increment a -> words("INCRBY", a.key()).add(a.by());
      case ClientAction.Append a -> words("RPUSH", a.key(), a.element());
      case ClientAction.ReadList a -> words("LRANGE", a.key());
      case ClientAction.Add a -> words("SADD", a.key(), a.element());
      case ClientAction.ReadSet a -> words("SMEMBERS", a.key());
      case ClientAction.Transaction a -> words("EXEC").addAll(a.steps().stream().map(EventJson::of).toList());
      case ClientAction.Transfer a -> words("TRANSFER", a.from(), a.to()).add(a.amount());
      case ClientAction.ReadBalances a -> words("BALANCES");
      case ClientAction.AddName a -> words("NAME", a.group(), a.name());
      case ClientAction.ListNames a -> words("NAMES", a.group(), a.added());
    };
  }

  private static ArrayNode words(String... words) {
    ArrayNode array = JSON.arrayNode();
    for (String word : words) array.add(word);
    return array;
  }

  static ClientAction action(JsonNode json) {
    return switch (json.path(0).asText()) {
      case "EXEC" -> {
        List<ClientAction.OnKey> steps = new ArrayList<>();
        for (int i = 1; i < json.size(); i++) steps.add(onKey(json.get(i)));
        yield new ClientAction.Transaction(steps);
      }
      case "TRANSFER" -> new ClientAction.Transfer(text(json, 4, 1), text(json, 4, 2), number(json, 4, 3));
      case "BALANCES" -> new ClientAction.ReadBalances();
      case "NAME" -> new ClientAction.AddName(text(json, 3, 1), text(json, 3, 2));
      case "NAMES" -> new ClientAction.ListNames(text(json, 3, 1), text(json, 3, 2));
      default -> onKey(json);
    };
  }

  private static ClientAction.OnKey onKey(JsonNode json) {
    return switch (json.path(0).asText()) {
      case "GET" -> new ClientAction.Get(text(json, 2, 1));
      case "SET" -> new ClientAction.Set(text(json, 3, 1), text(json, 3, 2));
      case "SETNX" -> new ClientAction.SetIfAbsent(text(json, 3, 1), text(json, 3, 2));
      case "GETSET" -> new ClientAction.GetSet(text(json, 3, 1), text(json, 3, 2));
      case "DEL" -> new ClientAction.Delete(text(json, 2, 1));
      case "INCRBY" -> new ClientAction.Increment(text(json, 3, 1), number(json, 3, 2));
      case "RPUSH" -> new ClientAction.Append(text(json, 3, 1), text(json, 3, 2));
      case "LRANGE" -> new ClientAction.ReadList(text(json, 2, 1));
      case "SADD" -> new ClientAction.Add(text(json, 3, 1), text(json, 3, 2));
      case "SMEMBERS" -> new ClientAction.ReadSet(text(json, 2, 1));
      default -> throw new HistoryRefused("no such action: " + json);
    };
  }

  private static String text(JsonNode json, int words, int at) {
    if (json.size() != words || !json.get(at).isTextual()) throw new HistoryRefused("no such action: " + json);
    return json.get(at).textValue();
  }

  private static long number(JsonNode json, int words, int at) {
    if (json.size() != words || !json.get(at).canConvertToLong()) throw new HistoryRefused("no such action: " + json);
    return json.get(at).longValue();
  }

  static int integer(JsonNode json, String name) {
    JsonNode value = json.path(name);
    if (!value.isInt()) throw new HistoryRefused("no whole number \"" + name + "\" in " + json);
    return value.intValue();
  }

  static JsonNode of(ClientAnswer answer) {
    return switch (answer) {
      case ClientAnswer.Done done -> JSON.booleanNode(true);
      case ClientAnswer.Nil nil -> JSON.nullNode();
      case ClientAnswer.Number number -> JSON.numberNode(number.value());
      case ClientAnswer.Text text -> JSON.textNode(text.value());
      case ClientAnswer.Elements elements -> words(elements.values().toArray(String[]::new));
      case ClientAnswer.Several several ->
        JSON.objectNode().set("each", JSON.arrayNode().addAll(several.answers().stream().map(EventJson::of).toList()));
      case ClientAnswer.Balances balances -> {
        ObjectNode accounts = JSON.objectNode();
        balances.accounts().forEach(accounts::put);
        yield JSON.objectNode().set("balances", accounts);
      }
    };
  }

  static ClientAnswer answer(JsonNode json) {
    if (json.isBoolean() && json.booleanValue()) return ClientAnswer.DONE;
    if (json.isNull()) return ClientAnswer.NIL;
    if (json.canConvertToLong() && json.isIntegralNumber()) return new ClientAnswer.Number(json.longValue());
    if (json.isTextual()) return new ClientAnswer.Text(json.textValue());
    if (json.isArray()) return elements(json);
    if (json.path("each").isArray()) {
      List<ClientAnswer> answers = new ArrayList<>();
      json.get("each").forEach(each -> answers.add(answer(each)));
      return new ClientAnswer.Several(answers);
    }
    if (json.path("balances").isObject()) return balances(json.get("balances"));
    throw new HistoryRefused("no such answer: " + json);
  }

  private static ClientAnswer elements(JsonNode json) {
    List<String> values = new ArrayList<>(json.size());
    for (JsonNode value : json) {
      if (!value.isTextual()) throw new HistoryRefused("elements are texts: " + json);
      values.add(value.textValue());
    }
    return new ClientAnswer.Elements(values);
  }

  private static ClientAnswer balances(JsonNode json) {
    Map<String, Long> accounts = new TreeMap<>();
    for (Map.Entry<String, JsonNode> account : json.properties()) {
      if (!account.getValue().canConvertToLong()) throw new HistoryRefused("balances are numbers: " + json);
      accounts.put(account.getKey(), account.getValue().longValue());
    }
    return new ClientAnswer.Balances(accounts);
  }
}
