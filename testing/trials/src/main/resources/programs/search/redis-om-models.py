# python3 redis-om-models.py NAME ADDRESS…: Redis OM's models of hashes and JSON, and its migrations.
import datetime
import os
import struct
import sys
from importlib.metadata import version
from typing import Optional

NAME, *ADDRESSES = sys.argv[1:]
os.environ["REDIS_OM_URL"] = f"redis://{ADDRESSES[-1]}"

from redis_om import (Coordinates, EmbeddedJsonModel, Field, GeoFilter, HashModel, JsonModel, KNNExpression, Migrator,
                      VectorFieldOptions)

VECTOR = VectorFieldOptions.flat(VectorFieldOptions.TYPE.FLOAT32, 2, VectorFieldOptions.DISTANCE_METRIC.L2)


class Customer(HashModel, index=True):
    name: str = Field(index=True)
    email: str = Field(index=True)
    age: int = Field(index=True, sortable=True)
    joined: datetime.date = Field(index=True)
    bio: str = Field(index=True, full_text_search=True)

    class Meta:
        global_key_prefix = NAME


class Address(EmbeddedJsonModel, index=True):
    city: str = Field(index=True)


class Shop(JsonModel, index=True):
    name: str = Field(index=True, sortable=True)
    address: Address
    goods: list[str] = Field(index=True)
    open: bool = Field(index=True)
    place: Coordinates = Field(index=True)
    vector: list[float] = Field(vector_options=VECTOR)
    distance: Optional[float] = None

    class Meta:
        global_key_prefix = NAME


def check(what, expected, actual):
    if expected != actual:
        raise SystemExit(f"{what}: expected {expected}, got {actual}")


def names(query):
    return [model.name for model in query.all()]


def customers():
    for name, age, bio in (("Ann", 38, "Plays the piano"), ("Bob", 17, "Playing chess"), ("Cy Young", 60, "Throws")):
        Customer(name=name, email=f"{name[0]}.x@example.com", age=age, joined=datetime.date(2060 - age, 1, 1), bio=bio).save()
    for condition, expected in ((Customer.email == "B.x@example.com", ["Bob"]), (Customer.name == "Cy Young", ["Cy Young"]),
                                (Customer.bio % "play", ["Bob", "Ann"]), (~(Customer.name == "Ann"), ["Bob", "Cy Young"]),
                                ((Customer.age < 18) | (Customer.age >= 60), ["Bob", "Cy Young"]),
                                (Customer.name << ["Ann", "Bob"], ["Bob", "Ann"]),
                                (Customer.joined > datetime.date(2030, 1, 1), ["Bob"])):
        check(Customer.find(condition).query, expected, names(Customer.find(condition).sort_by("age")))
    Customer.find(Customer.name == "Bob").first().update(age=70)
    check("after an update", ["Bob", "Cy Young"], [each.name for each in Customer.find().sort_by("-age").page(0, 2)])
    Customer.find(Customer.age > 50).delete()
    check("after a deletion", 1, Customer.find().count())


def shops():
    for name, city, goods, place, vector in (("bakery", "Paris", ["bread", "cake"], (48.86, 2.35), [1, 0]),
                                             ("cafe", "Berlin", ["cake", "tea"], (52.52, 13.40), [4, 0]),
                                             ("kiosk", "Berlin", ["tea"], (52.50, 13.42), [9, 0])):
        Shop(name=name, address=Address(city=city), goods=goods, open=name != "cafe", place=place, vector=vector).save()
    for condition, expected in ((Shop.address.city == "Berlin", ["cafe", "kiosk"]), (Shop.goods << ["cake"], ["bakery", "cafe"]),
                                (Shop.open == False, ["cafe"]),
                                (Shop.place == GeoFilter(longitude=2.3, latitude=48.9, radius=20, unit="km"), ["bakery"])):
        check(Shop.find(condition).query, expected, names(Shop.find(condition).sort_by("name")))
    knn = KNNExpression(2, Shop.vector, Shop.distance, struct.pack("<2f", 7, 0))
    check("neighbours", [("kiosk", 4), ("cafe", 9)], [(shop.name, shop.distance) for shop in Shop.find(knn=knn).all()])
    Shop.find(Shop.name == "cafe").first().update(address__city="Paris")
    check("after an update", ["kiosk"], names(Shop.find(Shop.address.city == "Berlin")))


Migrator().run()
again = Migrator()
again.detect_migrations()
check("migrations that remain", [], again.migrations)
customers()
shops()
for model in (Customer, Shop):
    model.db().ft(model.Meta.index_name).dropindex(delete_documents=True)
print(f"{version('redis-om')}: migrations; queries of hash and JSON models by tags, numbers, dates, text, places and vectors")
