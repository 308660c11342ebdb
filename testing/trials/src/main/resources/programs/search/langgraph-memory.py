# python3 langgraph-memory.py NAME ADDRESS…: LangGraph's checkpointers and store. Each step uses the next address.
import operator
import sys
from contextlib import ExitStack
from importlib.metadata import version
from typing import Annotated, TypedDict

from langgraph.checkpoint.redis import RedisSaver
from langgraph.checkpoint.redis.shallow import ShallowRedisSaver
from langgraph.graph import START, StateGraph
from langgraph.store.redis import RedisStore
from langgraph.types import Command, interrupt

NAME, *ADDRESSES = sys.argv[1:]
URLS = [f"redis://{ADDRESSES[at % len(ADDRESSES)]}" for at in range(3)]
ROUNDS = 6


class State(TypedDict):
    steps: Annotated[list[str], operator.add]


def check(what, expected, actual):
    if expected != actual:
        raise SystemExit(f"{what}: expected {expected}, got {actual}")


def graph(saver):
    builder = StateGraph(State)
    builder.add_sequence([("draft", lambda _: {"steps": ["draft"]}), ("review", lambda _: {"steps": [interrupt("ok?")]})])
    return builder.add_edge(START, "draft").compile(checkpointer=saver)


def checkpoints(stack, kind, kept):
    prefix = f"{NAME}-{kind.__name__}"
    savers = [stack.enter_context(kind.from_conn_string(
        url, checkpoint_prefix=prefix, checkpoint_write_prefix=f"{prefix}-write")) for url in URLS]
    for saver in savers:
        saver.setup()
    graphs = [graph(saver) for saver in savers]
    thread = {"configurable": {"thread_id": "thread-1"}}
    expected = []
    for at in range(ROUNDS):
        graphs[at % 3].invoke({"steps": []}, thread)
        check("the waiting node", ("review",), graphs[(at + 1) % 3].get_state(thread).next)
        expected += ["draft", f"yes {at}"]
        check("the resumed run", expected, graphs[(at + 2) % 3].invoke(Command(resume=f"yes {at}"), thread)["steps"])
    check("checkpoints", kept, len(list(graphs[0].get_state_history(thread))))
    return savers


def history(savers):
    thread = {"configurable": {"thread_id": "thread-1"}}
    check("inputs", ROUNDS, len(list(savers[1].list(thread, filter={"source": "input"}))))
    savers[0].delete_thread("thread-1")
    check("after a deletion", (None, []), (savers[1].get_tuple(thread), list(savers[2].list(thread))))


def word_counts(texts):
    return [[0.01 + text.count(word) for word in ("pizza", "tea", "chess")] for text in texts]


def memories(stack):
    stores = [stack.enter_context(RedisStore.from_conn_string(
        url, index={"dims": 3, "embed": word_counts, "fields": ["text"]}, store_prefix=f"{NAME}-store",
        vector_prefix=f"{NAME}-vectors")) for url in URLS]
    for store in stores:
        store.setup()
    ann = ("users", "ann")
    for at in range(ROUNDS):
        stores[at % 3].put(ann, "food", {"text": "likes pizza", "n": at})
        check("after a put", at, stores[(at + 1) % 3].get(ann, "food").value["n"])
    stores[0].put(ann, "drink-1", {"text": "likes tea"})
    stores[0].put(("users", "bob"), "game", {"text": "plays chess"})
    check("items", ["drink-1", "food"], sorted(item.key for item in stores[1].search(ann)))
    check("a filter", ["food"], [item.key for item in stores[1].search(ann, filter={"n": ROUNDS - 1})])
    check("the most similar", ["drink-1"], [item.key for item in stores[2].search(ann, query="tea", limit=1)])
    check("namespaces", [ann, ("users", "bob")], sorted(stores[2].list_namespaces(prefix=("users",))))
    stores[0].delete(ann, "food")
    check("after a deletion", None, stores[1].get(ann, "food"))
    return stores[0]


with ExitStack() as stack:
    full = checkpoints(stack, RedisSaver, 4 * ROUNDS)
    history(full)
    shallow = checkpoints(stack, ShallowRedisSaver, 1)
    store = memories(stack)
    for saver in (full[0], shallow[0]):
        saver.checkpoints_index.delete()
        saver.checkpoint_writes_index.delete()
    store.store_index.delete()
    store.vector_index.delete()
print(f"{version('langgraph-checkpoint-redis')} with LangGraph {version('langgraph')}: "
      "interrupted runs resume from both checkpointers; the store with semantic search")
