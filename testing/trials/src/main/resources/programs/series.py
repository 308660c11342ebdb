# python3 series.py NAME ADDRESS…: redis-py's calls for time series and sketches. One client writes, another reads.
import sys
from importlib.metadata import version

import redis

NAME, *ADDRESSES = sys.argv[1:]
ROOMS = ("hall", "kitchen", "cellar")
SAMPLES = 600


def check(what, expected, actual):
    if expected != actual:
        raise SystemExit(f"{what}: expected {expected}, got {actual}")


def pairs(samples):
    return [tuple(sample) for sample in samples]


def by_key(reply):
    """RESP2 gives a list of dictionaries with one key each."""
    return reply if isinstance(reply, dict) else {key: value for each in reply for key, value in each.items()}


def series(writer, reader, name):
    keys = [f"{name}:{room}" for room in ROOMS]
    for key, room in zip(keys, ROOMS):
        writer.ts().create(key, labels={"house": name, "room": room}, duplicate_policy="max")
    writer.ts().create(f"{name}:sums")
    writer.ts().createrule(keys[0], f"{name}:sums", "sum", 1000)
    pipeline = writer.ts().pipeline(transaction=False)
    for i in range(SAMPLES):
        pipeline.madd([(key, i * 10, number + 1) for number, key in enumerate(keys)])
    pipeline.get(f"{name}:sums")
    check("the last closed bucket, in the pipeline", (4000, 100), tuple(pipeline.execute()[-1]))
    check("a late sample", 5, writer.ts().add(keys[0], 5, 7))
    check("sums", [(0, 107), (1000, 100)], pairs(reader.ts().range(f"{name}:sums", "-", "+", count=2)))
    check("the open bucket", (5000, 100), tuple(reader.ts().get(f"{name}:sums", latest=True)))
    check("averages", [(3000, 2), (0, 2)],
          pairs(reader.ts().revrange(keys[1], "-", "+", aggregation_type="avg", bucket_size_msec=3000)))
    check("deleted", 1, writer.ts().delete(keys[0], 1, 9))
    check("sums after the deletion", [(0, 100)], pairs(reader.ts().range(f"{name}:sums", 0, 0)))
    check("the index", sorted(keys), sorted(reader.ts().queryindex([f"house={name}"])))
    check("the newest", [keys[2]], list(by_key(reader.ts().mget([f"house={name}", "room=cellar"]))))
    grouped = by_key(reader.ts().mrange("-", "+", [f"house={name}"], aggregation_type="max", bucket_size_msec=3000,
                                        groupby="house", reduce="sum"))
    check("grouped", [(0, 6), (3000, 6)], pairs(grouped[f"house={name}"][-1]))
    writer.ts().alter(keys[2], retention_msecs=20, labels={"house": "another"})
    check("after new labels", 2, len(reader.ts().mrevrange("-", "+", [f"house={name}"], count=1, with_labels=True)))
    check("within the retention", 3, len(reader.ts().range(keys[2], "-", "+")))
    writer.ts().incrby(keys[1], 5, timestamp=6000)
    writer.ts().decrby(keys[1], 1, timestamp=6001)
    check("a counter", (6001, 6), tuple(reader.ts().get(keys[1])))
    info = reader.ts().info(keys[0])
    check("samples", SAMPLES, info["totalSamples"] if isinstance(info, dict) else info.total_samples)
    writer.ts().deleterule(keys[0], f"{name}:sums")


def sketches(writer, reader, name):
    for part in "abc":
        writer.cms().initbydim(f"{name}:cms-{part}", 2000, 5)
    check("counted", [5, 3], writer.cms().incrby(f"{name}:cms-a", ["x", "y"], [5, 3]))
    writer.cms().incrby(f"{name}:cms-b", ["x"], [1])
    writer.cms().merge(f"{name}:cms-c", 2, [f"{name}:cms-a", f"{name}:cms-b"], [1, 10])
    check("merged counts", [15, 3, 0], reader.cms().query(f"{name}:cms-c", "x", "y", "z"))

    writer.topk().reserve(f"{name}:top", 2, 500, 4, 0.9)
    writer.topk().add(f"{name}:top", "x", "y", "x")
    check("expelled", ["y"], writer.topk().incrby(f"{name}:top", ["z"], [9]))
    check("the top", ["z", 9, "x", 2], reader.topk().list(f"{name}:top", withcount=True))
    check("in the top", [1, 0], reader.topk().query(f"{name}:top", "x", "y"))

    for part, first in (("a", 1), ("b", 5001)):
        writer.tdigest().create(f"{name}:digest-{part}", 100)
        writer.tdigest().add(f"{name}:digest-{part}", list(range(first, first + 5000)))
    writer.tdigest().merge(f"{name}:digest", 2, f"{name}:digest-a", f"{name}:digest-b")
    check("the extremes", (1, 10000), (reader.tdigest().min(f"{name}:digest"), reader.tdigest().max(f"{name}:digest")))
    check("quantiles", [5, 9], [round(each / 1000) for each in reader.tdigest().quantile(f"{name}:digest", 0.5, 0.9)])
    check("a share", 0.2, round(reader.tdigest().cdf(f"{name}:digest", 2000)[0], 1))


for protocol in (3, 2):
    clients = [redis.Redis.from_url(f"redis://{address}", protocol=protocol, decode_responses=True)
               for address in (ADDRESSES[0], ADDRESSES[-1])]
    series(*clients, f"{NAME}-{protocol}")
    sketches(*clients, f"{NAME}-{protocol}")
print(f"{version('redis')}: time series, count-min, Top-K and t-digest in RESP3 and RESP2")
