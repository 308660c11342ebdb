"""Uses the pool of asyncpg and its listeners, with the senders at other nodes."""
import asyncio
import os

import asyncpg


async def listeners(listening, sending):
    heard = asyncio.Queue()

    def hear(_, pid, channel, payload):
        heard.put_nowait((pid, channel, payload))

    async with listening.acquire() as listener:
        await listener.add_listener("jobs", hear)
        async with sending.acquire() as sender:
            await sender.execute("create table jobs (id int primary key)")
            for number in range(5):
                transaction = sender.transaction()
                await transaction.start()
                await sender.execute("insert into jobs values ($1)", number)
                await sender.execute("select pg_notify('jobs', $1), pg_notify('jobs', $1)", str(number))
                await (transaction.rollback() if number % 2 else transaction.commit())
            for _ in range(3):
                pid, channel, payload = await heard.get()
                row = await listener.fetchval("select id from jobs where id = $1", int(payload))
                print(channel, payload, "row", row, "from the sender", pid == sender.get_server_pid())
        print("channels", await listener.fetchval("select array(select pg_listening_channels())"))
        await listener.remove_listener("jobs", hear)
        await listener.execute("listen forgotten")
    print("after the release", await listening.fetchval("select count(*) from pg_listening_channels()"), heard.qsize())


async def signals(victims, others):
    try:
        await victims.execute("select pg_sleep(60)", timeout=0.2)
    except asyncio.TimeoutError:
        print("after a timeout", await victims.fetchval("select 1"))
    ended = asyncio.Event()
    async with victims.acquire() as victim:
        pid = victim.get_server_pid()
        victim.add_termination_listener(lambda _: ended.set())
        print("terminated", await others.fetchval("select pg_terminate_backend($1, 10000)", pid))
        await ended.wait()
    print("a new session", await victims.fetchval("select pg_backend_pid()") != pid)


async def main():
    async with (asyncpg.create_pool(os.environ["FIRST"], min_size=1, max_size=1) as first,
                asyncpg.create_pool(os.environ["SECOND"], min_size=2, max_size=4) as second,
                asyncpg.create_pool(os.environ["THIRD"], min_size=1, max_size=1) as third):
        print("pool", sum(await asyncio.gather(*(second.fetchval("select $1::int", i) for i in range(20)))))
        await listeners(first, second)
        await signals(first, third)


asyncio.run(asyncio.wait_for(main(), 50))
