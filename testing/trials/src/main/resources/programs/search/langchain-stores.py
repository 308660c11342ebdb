# python3 langchain-stores.py NAME ADDRESS…: LangChain's vector store, semantic cache and chat history. One client writes, another reads.
import sys
from importlib.metadata import version

from langchain_core.embeddings import Embeddings
from langchain_core.outputs import Generation
from langchain_redis import RedisChatMessageHistory, RedisConfig, RedisSemanticCache, RedisVectorStore
from redisvl.query.filter import Num, Tag

NAME, *ADDRESSES = sys.argv[1:]
URLS = f"redis://{ADDRESSES[0]}", f"redis://{ADDRESSES[-1]}"
TEXTS = ["a cat", "a cat and a dog", "a dog", "a ship"]


class WordCounts(Embeddings):
    """Stands in for a model."""

    def embed_query(self, text):
        return [0.01 + text.count(word) for word in ("cat", "dog", "ship")]

    def embed_documents(self, texts):
        return [self.embed_query(text) for text in texts]


def check(what, expected, actual):
    if expected != actual:
        raise SystemExit(f"{what}: expected {expected}, got {actual}")


def texts(documents):
    return [document.page_content for document in documents]


def vector_store(storage):
    fields = [{"name": "kind", "type": "tag"}, {"name": "year", "type": "numeric"}]
    writer, reader = (RedisVectorStore(WordCounts(), RedisConfig(
        index_name=f"{NAME}-{storage}", redis_url=url, storage_type=storage, metadata_schema=fields)) for url in URLS)
    ids = writer.add_texts(TEXTS, [{"kind": "thing" if "ship" in text else "pet", "year": 2000 + at}
                                   for at, text in enumerate(TEXTS)])
    check("scores", [("a cat", 0), ("a cat and a dog", 0.29)],
          [(found.page_content, round(score, 2)) for found, score in reader.similarity_search_with_score("cat", k=2)])
    found = reader.similarity_search("cat", filter=(Tag("kind") == "pet") & (Num("year") > 2001))
    check("a filter", [("a dog", "pet")], [(each.page_content, each.metadata["kind"]) for each in found])
    varied = reader.max_marginal_relevance_search("cat", k=2, fetch_k=3, lambda_mult=0.1, filter=Tag("kind") == "pet")
    check("varied results", ["a cat", "a dog"], texts(varied))
    writer.delete(ids[:1])
    check("after a deletion", ["a cat and a dog"], texts(reader.as_retriever(search_kwargs={"k": 1}).invoke("cat")))
    writer.index.delete()


def semantic_cache():
    writer, reader = (RedisSemanticCache(WordCounts(), url, name=f"{NAME}-cache", prefix=f"{NAME}-cache") for url in URLS)
    writer.update("What does a cat eat?", "model", [Generation(text="Fish")])
    check("a similar prompt", ["Fish"], [each.text for each in reader.lookup("Food for a cat?", "model")])
    check("another prompt", None, reader.lookup("Food for a dog?", "model"))
    writer.clear()
    check("after clearing", None, reader.lookup("Food for a cat?", "model"))
    writer.cache.delete()


def chat_history():
    # In RESP3, FT.INFO has a map where this class expects a list, as in Redis.
    writer, reader = (RedisChatMessageHistory("user-1", url, key_prefix=f"{NAME}-chat:", index_name=f"{NAME}-chat",
                                              protocol=2) for url in URLS)
    for count, text in enumerate(TEXTS, 1):
        writer.add_user_message(text)
        check("messages", TEXTS[:count], [message.content for message in reader.messages])
    check("found messages", ["a ship"], [message["content"] for message in reader.search_messages("ship")])
    writer.clear()
    check("after clearing", 0, len(reader))
    writer.index.delete()


vector_store("hash")
vector_store("json")
semantic_cache()
chat_history()
print(f"{version('langchain-redis')}: the vector store on hashes and JSON, the semantic cache and the chat history")
