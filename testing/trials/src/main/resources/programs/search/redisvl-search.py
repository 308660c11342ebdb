# python3 redisvl-search.py NAME ADDRESS…: RedisVL's indexes, queries and semantic cache. One client writes, another reads.
import sys
from importlib.metadata import version

from redisvl.extensions.cache.llm import SemanticCache
from redisvl.index import SearchIndex
from redisvl.query import (AggregateHybridQuery, CountQuery, FilterQuery, HybridQuery, TextQuery, VectorQuery,
                           VectorRangeQuery)
from redisvl.query.filter import Geo, GeoRadius, Num, Tag, Text
from redisvl.redis.utils import array_to_buffer
from redisvl.utils.vectorize import CustomVectorizer

NAME, *ADDRESSES = sys.argv[1:]
WRITER, READER = f"redis://{ADDRESSES[0]}", f"redis://{ADDRESSES[-1]}"
USERS = [
    {"user": "ann", "age": 18, "job": "software engineer", "credit": "high", "office": "-122.41,37.77", "vector": [1, 0, 0]},
    {"user": "bob", "age": 35, "job": "doctor", "credit": "very-low", "office": "-122.08,37.38", "vector": [1, 0.5, 0]},
    {"user": "cy", "age": 60, "job": "engineer of bridges", "credit": "high", "office": "2.35,48.86", "vector": [0.5, 1, 0]},
    {"user": "di", "age": 94, "job": "dentist", "office": "13.40,52.52", "vector": [0, 0, 1]},
]
TOPICS = ("france", "spain", "weather")


def check(what, expected, actual):
    if expected != actual:
        raise SystemExit(f"{what}: expected {expected}, got {actual}")


def create(storage, algorithm, dtype):
    name = f"{NAME}-{storage}"
    vector = {"dims": 3, "distance_metric": "cosine", "algorithm": algorithm, "datatype": dtype}
    index = SearchIndex.from_dict({
        "index": {"name": name, "prefix": name, "storage_type": storage},
        "fields": [{"name": "user", "type": "tag"}, {"name": "credit", "type": "tag", "attrs": {"index_missing": True}},
                   {"name": "job", "type": "text"}, {"name": "age", "type": "numeric", "attrs": {"sortable": True}},
                   {"name": "office", "type": "geo"}, {"name": "vector", "type": "vector", "attrs": vector}],
    }, redis_url=WRITER)
    index.create(overwrite=True)
    index.load([user | {"vector": array_to_buffer(user["vector"], dtype)} if storage == "hash" else user for user in USERS],
               id_field="user")
    return index


def queries(writer, dtype):
    reader = SearchIndex.from_existing(writer.name, redis_url=READER)
    check("the schema from FT.INFO", writer.schema.to_dict(), reader.schema.to_dict())
    check("listed", True, reader.exists())

    def users(query):
        return [row["user"] for row in reader.query(query)]

    for condition, expected in ((Tag("credit") == "very-low", ["bob"]), (Tag("credit").is_missing(), ["di"]),
                                ((Num("age") > 18) & (Tag("credit") != "high"), ["bob", "di"]),
                                ((Text("job") % "engine*") | (Num("age") == 94), ["ann", "cy", "di"]),
                                (Geo("office") == GeoRadius(-122.4, 37.8, 100, "km"), ["ann", "bob"])):
        check(str(condition), expected, users(FilterQuery(condition, ["user"], sort_by="age")))
    near = {"vector": [1, 0, 0], "vector_field_name": "vector", "return_fields": ["user"], "dtype": dtype}
    check("distances", [("ann", 0), ("bob", 0.11), ("cy", 0.55)],
          [(row["user"], round(float(row["vector_distance"]), 2)) for row in reader.query(VectorQuery(**near, num_results=3))])
    check("filtered neighbours", ["cy", "di"], users(VectorQuery(**near, filter_expression=Num("age") >= 60)))
    check("a range", ["ann", "bob"], users(VectorRangeQuery(**near, distance_threshold=0.2)))
    words = {"text": "bridges engineer", "text_field_name": "job", "stopwords": None}
    check("text", ["cy", "ann"], users(TextQuery(**words, return_fields=["user"])))
    check("hybrid by aggregation", ["cy", "ann", "bob", "di"], users(AggregateHybridQuery(**words, **near, alpha=0.5)))
    check("hybrid", ["ann", "cy", "bob", "di"], users(HybridQuery(**words, **near, combination_method="RRF")))
    check("pages", [3, 1], [len(page) for page in reader.paginate(FilterQuery("*", ["user"], sort_by="age"), page_size=3)])
    writer.drop_keys(writer.key("ann"))
    check("after a deletion", 1, reader.query(CountQuery(Tag("credit") == "high")))
    check("cleared", (3, 0), (writer.clear(), int(reader.info()["num_docs"])))
    writer.delete()
    check("listed after the drop", False, reader.exists())


def semantic_cache():
    vectorizer = CustomVectorizer(lambda text, **_: [0.01 + text.lower().count(topic) for topic in TOPICS])
    writer, reader = (SemanticCache(f"{NAME}-cache", vectorizer=vectorizer, redis_url=url, ttl=600,
                                    filterable_fields=[{"name": "user", "type": "tag"}]) for url in (WRITER, READER))
    key = writer.store("What is the capital of France?", "Paris", filters={"user": "ann"})
    check("a similar prompt", ["Paris"], [hit["response"] for hit in reader.check("France's capital?")])
    check("another prompt", [], reader.check("What is the capital of Spain?"))
    check("another user", [], reader.check("France's capital?", filter_expression=Tag("user") == "bob"))
    writer.drop(keys=[key])
    check("a dropped entry", [], reader.check("France's capital?"))
    writer.delete()


queries(create("hash", "flat", "float16"), "float16")
queries(create("json", "hnsw", "float32"), "float32")
semantic_cache()
print(f"{version('redisvl')}: filters and vector, range, text and hybrid queries on hashes and JSON; the semantic cache")
