# python3 redis-py-search.py NAME ADDRESS…: redis-py's calls for search and vector sets. One client writes, another reads.
import struct
import sys
from importlib.metadata import version

import redis
from redis.commands.search import reducers
from redis.commands.search.aggregation import AggregateRequest, Asc
from redis.commands.search.field import GeoField, NumericField, TagField, TextField, VectorField
from redis.commands.search.hybrid_query import (CombinationMethods, CombineResultsMethod, HybridPostProcessingConfig,
                                                HybridQuery, HybridSearchQuery, HybridVsimQuery)
from redis.commands.search.index_definition import IndexDefinition
from redis.commands.search.query import GeoFilter, NumericFilter, Query
from redis.commands.search.suggestion import Suggestion

NAME, *ADDRESSES = sys.argv[1:]
BIKES = {
    "city": ("Light bike for riding in town", "road", 300, "13.40,52.52", (1, 0)),
    "racer": ("Fast bike with a light frame", "road", 900, "2.35,48.86", (3, 0)),
    "trail": ("Strong frame that rides over rocks", "mountain", 700, "11.58,48.14", (6, 0)),
    "kids": ("Small wheels for children", "mountain", 100, "13.06,52.40", (10, 0)),
}
ROUNDS = 20


def check(what, expected, actual):
    if expected != actual:
        raise SystemExit(f"{what}: expected {expected}, got {actual}")


def refused(text, call):
    try:
        check("an error", text, call())
    except redis.ResponseError as error:
        check("the error", text, str(error))


def blob(*numbers):
    return struct.pack(f"<{len(numbers)}f", *numbers)


def names(result):
    return [document.id.rsplit(":", 1)[1] for document in result.docs]


def create(writer, index):
    schema = [TextField("text"), TagField("kind"), NumericField("price", sortable=True), GeoField("shop"),
              VectorField("vector", "HNSW", {"TYPE": "FLOAT32", "DIM": 2, "DISTANCE_METRIC": "L2"})]
    definition = IndexDefinition(prefix=[f"{index}:"])
    writer.ft(index).create_index(schema, definition=definition)
    refused("Index already exists", lambda: writer.ft(index).create_index(schema, definition=definition))
    for name, (text, kind, price, shop, vector) in BIKES.items():
        writer.hset(f"{index}:{name}",
                    mapping={"text": text, "kind": kind, "price": price, "shop": shop, "vector": blob(*vector)})


def search(ft):
    check("documents", 4, int(ft.info()["num_docs"]))
    for text, expected in {"ride": ["city", "trail"], '"light frame"': ["racer"], "whe*": ["kids"], "%rokks%": ["trail"],
                           "@kind:{road} -town": ["racer"], "@price:[(100 700]": ["city", "trail"]}.items():
        check(text, expected, names(ft.search(Query(text).sort_by("price").no_content())))
    page = ft.search(Query("*").sort_by("price", asc=False).paging(1, 2).return_fields("price"))
    check("a page", (4, ["700", "300"]), (page.total, [document.price for document in page.docs]))
    near = Query("*").add_filter(GeoFilter("shop", 13.4, 52.5, 50)).add_filter(NumericFilter("price", 200, 999))
    check("filters", ["city"], names(ft.search(near.no_content().dialect(1))))
    marked = ft.search(Query("rocks").highlight(["text"]).return_fields("text").with_scores()).docs[0]
    check("highlighting", ("Strong frame that rides over <b>rocks</b>", True), (marked.text, marked.score > 0))
    knn = Query("@kind:{mountain}=>[KNN 2 @vector $v AS distance]").sort_by("distance").return_fields("distance")
    check("distances", ["16", "64"], [document.distance for document in ft.search(knn, {"v": blob(2, 0)}).docs])
    check("tags", {b"road", b"mountain"}, set(ft.tagvals("kind")))


def aggregate(ft):
    groups = (AggregateRequest("*").group_by("@kind", reducers.count().alias("n"), reducers.sum("@price").alias("sum"))
              .apply(mean="@sum / @n").filter("@mean > 500"))
    check("groups", [[b"kind", b"road", b"n", b"2", b"sum", b"1200", b"mean", b"600"]], ft.aggregate(groups).rows)
    page = ft.aggregate(AggregateRequest("*").sort_by(Asc("@price")).cursor(count=3))
    check("the first page", [b"100", b"300", b"700"], [row[1] for row in page.rows])
    page = ft.aggregate(page.cursor)
    check("the last page", ([[b"price", b"900"]], 0), (page.rows, page.cursor.cid))


def hybrid(ft):
    query = HybridQuery(HybridSearchQuery("rocks"), HybridVsimQuery("@vector", "$v"))
    result = ft.hybrid_search(query, CombineResultsMethod(CombinationMethods.RRF, CONSTANT=60),
                              HybridPostProcessingConfig().load("@price"), {"v": blob(0, 0)})
    check("hybrid search", [700, 300, 900, 100], [int(row["price"]) for row in result.results])


def changes(writer, reader, index):
    for price in range(1000, 1000 + ROUNDS):
        writer.hset(f"{index}:kids", "price", price)
        check("after a write", ["kids"], names(reader.ft(index).search(Query(f"@price:[{price} {price}]").no_content())))
    writer.delete(f"{index}:kids")
    check("after a deletion", 0, reader.ft(index).search("children").total)
    writer.ft(index).alter_schema_add([TagField("colour")])
    writer.hset(f"{index}:city", "colour", "red")
    alias = f"{index}-alias"
    writer.ft(index).aliasadd(alias)
    check("a new field, by an alias", ["city"], names(reader.ft(alias).search(Query("@colour:{red}").no_content())))
    writer.ft(index).aliasdel(alias)
    refused("Unknown Index name", reader.ft(alias).info)
    writer.ft(index).dropindex(delete_documents=True)
    check("keys after the drop", 0, reader.exists(*(f"{index}:{name}" for name in BIKES)))


def suggestions(writer, reader, key):
    writer.ft().sugadd(key, Suggestion("bike", 1), Suggestion("bike bell", 9, payload="loud"), Suggestion("boat", 5))
    check("suggestions", [("bike bell", "loud")],
          [(each.string, each.payload) for each in reader.ft().sugget(key, "bike b", with_payloads=True)])
    check("fuzzy suggestions", ["boat"], [each.string for each in reader.ft().sugget(key, "goat", fuzzy=True)])
    check("deleted and remaining", (1, 2), (writer.ft().sugdel(key, "boat"), reader.ft().suglen(key)))
    writer.delete(key)


def vector_sets(writer, reader, key):
    for name, vector, year in (("east", [1, 0], 1990), ("north-east", [1, 1], 2000), ("north", [0, 1], 2010)):
        check("added", 1, writer.vset().vadd(key, vector, name, attributes={"year": year}))
    vset = reader.vset()
    check("similar", [b"east", b"north-east", b"north"], vset.vsim(key, [1, 0.1]))
    scores = vset.vsim(key, "east", with_scores=True, filter=".year > 2005")
    check("filtered scores", {b"north": 0.5}, {name: round(score, 2) for name, score in scores.items()})
    check("a vector", [0, 1], [round(number, 2) for number in vset.vemb(key, "north")])
    check("attributes", {"year": 2000}, vset.vgetattr(key, "north-east"))
    writer.vset().vrem(key, "east")
    check("after a removal", ([b"north-east"], 2, 2), (vset.vsim(key, [1, 0], count=1), vset.vcard(key), vset.vdim(key)))
    writer.delete(key)


# Without the option, redis-py speaks RESP3 and returns the same objects as for RESP2.
for wire, options in ((3, {}), (2, {"protocol": 2})):
    writer, reader = (redis.from_url(f"redis://{ADDRESSES[at % len(ADDRESSES)]}", **options) for at in (wire, wire + 1))
    index = f"{NAME}-resp{wire}"
    check("the module", True, b"search" in [module[b"name"] for module in reader.module_list()])
    create(writer, index)
    search(reader.ft(index))
    aggregate(reader.ft(index))
    hybrid(reader.ft(index))
    changes(writer, reader, index)
    suggestions(writer, reader, f"{index}-words")
    vector_sets(writer, reader, f"{index}-vectors")
print(f"{version('redis')}: search, aggregation, cursors, hybrid search, aliases, suggestions and vector sets in RESP3 and RESP2")
