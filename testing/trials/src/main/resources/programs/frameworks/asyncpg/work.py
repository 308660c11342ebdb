"""Uses asyncpg with its cache of prepared statements, COPY, cursors and a pool."""
import asyncio
import io
import os
import uuid
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal

import asyncpg


async def state(call):
    try:
        return await call
    except asyncpg.PostgresError as failure:
        return failure.sqlstate


async def statements(first, second):
    query = "select * from notes where id = $1"
    print("missing table", await state(first.fetch(query, 1)))
    await second.execute("create table notes (id int primary key, body text); insert into notes values (1, 'a')")
    print("created", await first.fetch(query, 1))
    prepared = await first.prepare(query)
    print("prepared", await prepared.fetch(1))
    await second.execute("alter table notes add stars int default 5")
    print("prepared again by the cache", await first.fetch(query, 1))
    try:
        await prepared.fetch(1)
    except asyncpg.InvalidCachedStatementError as failure:
        print("prepared by the program", failure.sqlstate)
    await first.executemany("insert into notes (id) values ($1)", [(2,), (3,)])
    print("batch with a duplicate", await state(first.executemany("insert into notes (id) values ($1)", [(4,), (1,)])))
    async with first.transaction():
        print("cursor", [row["id"] async for row in first.cursor("select id from notes order by id", prefetch=2)])
        cursor = await first.cursor("select id from notes where id = any($1::int[]) order by id", [1, 3])
        print("moved", await cursor.forward(1), await cursor.fetchrow())


async def copies(first, second):
    await first.execute("""create table items (id bigint primary key, name varchar(20), price numeric(8, 2), sold bool,
        at timestamptz, day date, clock time, wait interval, tags text[], sizes int[], data jsonb, raw bytea, key uuid,
        weight float8)""")
    at = datetime(2024, 2, 29, 12, tzinfo=timezone.utc)
    rows = [(i, f"é{i}", Decimal(i) / 8, i % 2 == 0, at, date(2024, 1, 1), time(1, 2), timedelta(days=i, seconds=1),
             ["a", "b c"], [i, None], '{"n": 1}', b"\0\xff", uuid.UUID(int=i), None) for i in range(2000)]
    print(await first.copy_records_to_table("items", records=rows, where="id % 2 = 1"))
    print("copied twice", await state(first.copy_records_to_table("items", records=rows[:2])))
    data = io.BytesIO()
    print(await second.copy_from_table("items", output=data, format="binary"), data.tell())
    await second.execute("truncate items")
    print(await first.copy_to_table("items", source=io.BytesIO(data.getvalue()), format="binary"))
    print(await second.fetchrow("select * from items order by id desc"))

    print(await first.copy_to_table("notes", source=io.BytesIO(b'id;body\n7;""\n8;\xe9\n'), columns=["id", "body"],
                                    format="csv", header=True, delimiter=";", force_null=["body"], encoding="latin1"))
    text = io.BytesIO()
    await second.copy_from_query("select * from notes where id > $1 order by id", 3, output=text, format="csv",
                                 force_quote=True)
    print(text.getvalue())


async def pooled(url):
    async with asyncpg.create_pool(url, min_size=2, max_size=2) as pool:
        await asyncio.gather(*(pool.execute("update notes set stars = stars + $1 where id = 1", i) for i in range(10)))
        print("pool", await pool.fetchval("select stars from notes where id = 1"))


async def main():
    first = await asyncpg.connect(os.environ["FIRST"])
    second = await asyncpg.connect(os.environ["SECOND"])
    await statements(first, second)
    await copies(first, second)
    await pooled(os.environ["THIRD"])
    await first.close()
    await second.close()


asyncio.run(main())
